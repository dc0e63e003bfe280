package dev.inlay.component.snssqs.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.sqs.model.Message;

/** Receives from one queue while it has subscribers, and gives each message to the subscriber of its topic. Thread-safe. */
final class QueueReader {

    private static final Logger LOG = LoggerFactory.getLogger(QueueReader.class);

    final SqsQueue queue;

    private final SnsSqsSettings settings;
    private final @Nullable Limiter handlers;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private boolean isPolling;

    QueueReader(SqsQueue queue, SnsSqsSettings settings) {
        this.queue = queue;
        this.settings = settings;
        this.handlers = settings.concurrency == 0
                ? null
                : new Limiter("the handlers of queue " + queue.name, settings.concurrency, QueueLimit.STANDARD);
    }

    /** Runs a handler within the limit that all topics share. */
    Mono<Void> limited(Mono<Void> handler) {
        return handlers == null ? handler : handlers.run(0, handler);
    }

    void join(Subscriber subscriber) {
        synchronized (this) {
            subscribers.add(subscriber);
            if (isPolling) {
                return;
            }
            isPolling = true;
        }
        // Not cancelled with its last subscriber: SQS would still hand messages to the request, and hide them.
        Mono.defer(this::poll).repeat(this::goesOn).subscribe();
    }

    void leave(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    private synchronized boolean goesOn() {
        isPolling = !subscribers.isEmpty();
        return isPolling;
    }

    /** Waits for the slowest topic. To give its messages back would count as their failure. */
    private Mono<Void> poll() {
        return Mono.when(subscribers.stream().map(Subscriber::whenRoom).toList())
                .then(Mono.defer(() -> {
                    int room = subscribers.stream()
                            .mapToInt(Subscriber::room)
                            .min()
                            .orElse(-1);
                    return room < 0 ? Mono.empty() : queue.receive(Math.max(1, Math.min(room, settings.maxMessages)));
                }))
                .doOnNext(this::dispatch)
                .then()
                .doOnError(this::fail)
                .onErrorComplete();
    }

    /** The runtime subscribes again after a pause, which also restores a queue that was deleted. */
    private void fail(Throwable error) {
        Throwable failure = Clients.failure("receive from queue " + queue.name, error);
        for (Subscriber subscriber : subscribers) {
            leave(subscriber);
            subscriber.fail(failure);
        }
    }

    private void dispatch(List<Message> messages) {
        Map<String, List<HiddenMessage>> byTopic = new LinkedHashMap<>();
        for (Message message : messages) {
            HiddenMessage received = HiddenMessage.of(message);
            Notification notification = received.notification();
            byTopic.computeIfAbsent(notification == null ? "" : notification.topicName(), any -> new ArrayList<>())
                    .add(received);
        }
        byTopic.forEach((topicName, received) -> {
            Subscriber subscriber = subscribers.stream()
                    .filter(candidate -> candidate.topicName.equals(topicName))
                    .max(Comparator.comparingInt(Subscriber::room))
                    .orElse(null);
            if (subscriber == null && !subscribers.isEmpty()) {
                received.forEach(stray -> leaveStray(topicName, stray));
            } else if (subscriber == null || !subscriber.add(received)) {
                queue.giveBack(received.stream().map(HiddenMessage::receipt).toList(), Duration.ZERO);
            }
        });
    }

    /** It comes back after the visibility timeout. Its subscription may be about to begin, or be in another instance. */
    private void leaveStray(String topicName, HiddenMessage stray) {
        String problem = topicName.isEmpty()
                ? "is no notification of SNS (cure: switch off raw message delivery, and publish through the topic)"
                : "is of topic " + topicName + ", which has no subscriber here (cure: subscribe to it, or delete the"
                        + " subscription in SNS)";
        // During a rolling update, only the new instances may have the subscriber of a topic.
        if (topicName.isEmpty() && stray.hasReached(settings.retryLimit)) {
            LOG.warn("A message in queue {} is deleted, as messageRetryLimit demands. It {}", queue.name, problem);
            queue.delete(stray.receipt());
        } else if (stray.receipts() > 1 && Integer.bitCount(stray.receipts()) == 1) {
            LOG.warn("A message in queue {} was received {} times. It {}", queue.name, stray.receipts(), problem);
        }
    }
}
