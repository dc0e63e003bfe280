package dev.inlay.component.local.internal.pubsub;

import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * A broker in memory. Each subscriber gets the messages of its topic one batch after the other, in the order of their publication;
 * one with a concurrency of its own, in the order of each key.
 * Messages without subscriber are discarded, and so are those whose handler failed. Thread-safe.
 */
final class InMemoryBroker implements MessageBroker {

    private static final Logger LOG = LoggerFactory.getLogger(InMemoryBroker.class);

    /** Messages that may wait for one subscriber. */
    private static final int MAX_WAITING = 1 << 14;

    private final TimeSource time;
    private final Consumer<BrokerMessage> listener;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    private static final class Subscriber implements EventSource<BrokerMessage> {

        private final String topic;
        private final boolean isConcurrent;
        private final DeliveryEngine<BrokerMessage> engine;

        /** The size of the messages that wait for it. */
        private final AtomicLong bytes = new AtomicLong();

        Subscriber(SubscribeRequest request, MessageHandler handler, TimeSource time) {
            this.topic = request.topic();
            this.isConcurrent = request.metadata().containsKey(DeliverySettings.CONCURRENCY);
            // Nothing is fetched, so the window needs no limit: publishing has one.
            DeliverySettings settings =
                    new DeliverySettings(1, request.batchSize(), Integer.MAX_VALUE, Long.MAX_VALUE, Backoff.STANDARD);
            this.engine = new DeliveryEngine<>(
                    settings.overriddenBy(request.metadata()),
                    this,
                    message -> {
                        bytes.addAndGet(-message.data().length);
                        return handler.handle(message);
                    },
                    time,
                    time.detachedScheduler()::schedule);
        }

        /** As with Dapr, {@code *} at the end stands for one or more characters. */
        boolean isFor(String published) {
            int last = topic.length() - 1;
            return topic.equals(published)
                    || (topic.endsWith("*")
                            && published.length() > last
                            && published.startsWith(topic.substring(0, last)));
        }

        boolean add(BrokerMessage message) {
            if (engine.held() - engine.running() >= MAX_WAITING) {
                return false;
            }
            bytes.addAndGet(message.data().length);
            engine.add(message);
            return true;
        }

        void end() {
            engine.drain();
        }

        @Override
        public @Nullable String key(BrokerMessage message) {
            return isConcurrent ? message.key() : topic;
        }

        @Override
        public long size(BrokerMessage message) {
            return message.data().length;
        }

        @Override
        public void acknowledge(BrokerMessage message) {}

        @Override
        public AfterFailure failed(BrokerMessage message, Throwable error) {
            LOG.warn(
                    "A message of topic {} is discarded because its handler failed: {}",
                    topic,
                    ErrorMessages.of(error));
            return AfterFailure.SKIP;
        }
    }

    /** @param listener gets all messages that are published */
    InMemoryBroker(TimeSource time, Consumer<BrokerMessage> listener) {
        this.time = time;
        this.listener = listener;
    }

    @Override
    public List<String> capabilities() {
        return List.of("SUBSCRIBE_WILDCARDS");
    }

    @Override
    public boolean redelivers() {
        return false;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.fromRunnable(() -> {
            checkSize(message);
            listener.accept(message);
            for (Subscriber subscriber : subscribers) {
                if (subscriber.isFor(message.topic()) && !subscriber.add(message)) {
                    throw new IllegalStateException("a subscriber of topic " + message.topic() + " is too slow: "
                            + MAX_WAITING + " messages are waiting for it");
                }
            }
        });
    }

    /** The subscribers share the limit, as they share the heap. */
    private void checkSize(BrokerMessage message) {
        long waiting = 0;
        boolean isWanted = false;
        for (Subscriber subscriber : subscribers) {
            waiting += subscriber.bytes.get();
            isWanted |= subscriber.isFor(message.topic());
        }
        if (isWanted && waiting >= QueueLimit.STANDARD.bytes()) {
            throw new IllegalStateException("the subscribers are too slow: messages with " + waiting
                    + " bytes are waiting for them (limit: " + QueueLimit.STANDARD.bytes()
                    + "); retry later, or use a broker that stores messages");
        }
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.defer(() -> {
            Subscriber subscriber = new Subscriber(request, handler, time);
            subscribers.add(subscriber);
            Disposable stop = request.stop().subscribe(done -> {}, error -> {}, () -> {
                subscribers.remove(subscriber);
                subscriber.end();
            });
            if (isClosed) {
                subscriber.end();
            }
            return subscriber.engine.run().doFinally(end -> {
                subscribers.remove(subscriber);
                stop.dispose();
            });
        });
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> {
            isClosed = true;
            subscribers.forEach(Subscriber::end);
        });
    }
}
