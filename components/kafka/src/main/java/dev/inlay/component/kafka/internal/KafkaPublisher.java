package dev.inlay.component.kafka.internal;

import dev.inlay.internal.concurrent.Backlog;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.pubsub.BrokerMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Publishes messages in the order of the calls. Kafka's client blocks while it looks for a topic and while its buffer is
 * full, so a thread of our own speaks with it. Topics are looked for on other threads: if one does not exist, the messages of
 * the others do not wait.
 *
 * <p>Thread-safe.
 */
final class KafkaPublisher {

    /** Messages of the same moment go to the broker in one request, whose cost hardly depends on their number. */
    private static final Duration LINGER = Duration.ofNanos(300_000);

    private final Producer<byte[], byte[]> producer;
    private final RecordFormat format;

    /** The client's own buffer is limited, but messages wait here while it is full. */
    private final Backlog unconfirmed = new Backlog("the Kafka producer", QueueLimit.STANDARD);

    private final Scheduler thread = BlockingThreads.create(1, "inlay-kafka-publisher");
    private final AdaptiveBatcher<Outgoing> outgoing = new AdaptiveBatcher<>(thread, LINGER, this::accept);

    /** Callers must not hold up the client's only network thread. */
    private final AdaptiveBatcher<Runnable> results =
            new AdaptiveBatcher<>(DetachedScheduler.INSTANCE, Duration.ZERO, Runnable::run);

    /** Used on the thread only, as the next. */
    private final Set<String> knownTopics = new HashSet<>();

    /** The messages that wait for their topic. */
    private final Map<String, List<Outgoing>> waiting = new HashMap<>();

    private boolean isClosed;

    private record Outgoing(BrokerMessage message, MonoSink<Void> result) {}

    KafkaPublisher(Producer<byte[], byte[]> producer, RecordFormat format) {
        this.producer = producer;
        this.format = format;
    }

    /** Completes when the broker has the message. */
    Mono<Void> publish(BrokerMessage message) {
        return Mono.create(result -> {
            unconfirmed.add(message.data().length);
            outgoing.add(new Outgoing(message, result));
        });
    }

    private void accept(Outgoing next) {
        String topic = next.message().topic();
        if (isClosed || knownTopics.contains(topic)) {
            send(next);
        } else {
            waiting.computeIfAbsent(topic, this::lookFor).add(next);
        }
    }

    private List<Outgoing> lookFor(String topic) {
        Schedulers.boundedElastic().schedule(() -> {
            RuntimeException failure = failureToFind(topic);
            if (!thread.isDisposed()) {
                thread.schedule(() -> endSearch(topic, failure));
            }
        });
        return new ArrayList<>();
    }

    private @Nullable RuntimeException failureToFind(String topic) {
        try {
            findTopic(topic);
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /** The number of partitions. Waits until the topic exists: the broker creates it if it is set so. Blocks. */
    int findTopic(String topic) {
        try {
            return producer.partitionsFor(topic).size();
        } catch (TimeoutException e) {
            throw new UnknownTopicOrPartitionException(
                    "topic " + topic + " was not found (expected: one that exists, or auto.create.topics.enable on the"
                            + " brokers; and a broker that answers)",
                    e);
        }
    }

    private void endSearch(String topic, @Nullable RuntimeException failure) {
        List<Outgoing> messages = waiting.remove(topic);
        if (messages == null) {
            return;
        }
        if (failure == null) {
            knownTopics.add(topic);
            messages.forEach(this::send);
        } else {
            messages.forEach(message -> end(message, failure));
        }
    }

    private void send(Outgoing next) {
        BrokerMessage message = next.message();
        try {
            producer.send(format.write(message, findTopic(message.topic())), (sent, error) -> end(next, error));
        } catch (UnknownTopicOrPartitionException e) {
            // The topic was deleted, or the client has forgotten it because no broker answers.
            knownTopics.remove(message.topic());
            end(next, e);
        } catch (RuntimeException | LinkageError e) {
            // The library of a compression may be missing.
            end(next, e);
        }
    }

    private void end(Outgoing message, @Nullable Throwable failure) {
        outgoing.done();
        unconfirmed.remove(message.message().data().length);
        results.add(() -> {
            if (failure == null) {
                message.result().success();
            } else {
                message.result().error(failure);
            }
        });
    }

    /** Sends what it has got within the limit. Blocks. */
    void close(Duration limit) {
        producer.close(limit);
        // The results of searches in progress may come too late for the thread.
        thread.schedule(() -> {
            isClosed = true;
            List.copyOf(waiting.keySet())
                    .forEach(topic -> endSearch(topic, new KafkaException("the component is closed")));
        });
        thread.dispose();
    }
}
