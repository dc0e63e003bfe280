package dev.inlay.component.snssqs.internal;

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
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** One subscription. Keeps its messages hidden while they wait or are handled; one that fails goes back to the queue. */
final class Subscriber implements EventSource<HiddenMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(Subscriber.class);
    private static final int CONCURRENCY = 100;

    final String topicName;

    private final SubscribeRequest request;
    private final QueueReader reader;
    private final SqsQueue queue;
    private final SnsSqsSettings settings;
    private final TimeSource time;
    private final DeliveryEngine<HiddenMessage> engine;

    /** When each message was received, by its receipt. Also the lock of {@link #isEnded}. */
    private final Map<String, Long> held = new LinkedHashMap<>();

    private final Backoff backoff;
    private boolean isEnded;

    Subscriber(
            SubscribeRequest request,
            MessageBroker.MessageHandler handler,
            QueueReader reader,
            SnsSqsSettings settings,
            TimeSource time) {
        this.topicName = settings.names.of("the topic", request.topic());
        this.request = request;
        this.reader = reader;
        this.queue = reader.queue;
        this.settings = settings;
        this.time = time.uncontrolled();
        int concurrency = settings.concurrency == 0 ? CONCURRENCY : settings.concurrency;
        DeliverySettings delivery = DeliverySettings.of(concurrency, request.batchSize(), settings.maxMessages)
                .overriddenBy(request.metadata());
        this.backoff = DeliverySettings.setsBackoff(request.metadata())
                ? delivery.backoff()
                : Backoff.constant(Duration.ofSeconds(settings.visibilitySeconds));
        boolean hasOwnLimit = request.batchSize() > 1 || request.metadata().containsKey(DeliverySettings.CONCURRENCY);
        Function<HiddenMessage, Mono<Void>> handling = received -> {
            Mono<Void> handled = Mono.defer(() -> handler.handle(message(received)));
            return hasOwnLimit ? handled : reader.limited(handled);
        };
        this.engine =
                new DeliveryEngine<>(delivery.withBackoff(backoff), this, handling, time, time.scheduler()::schedule);
    }

    String topic() {
        return request.topic();
    }

    private BrokerMessage message(HiddenMessage received) {
        Notification notification = Objects.requireNonNull(received.notification());
        return new BrokerMessage(request.topic(), notification.data(), notification.metadata());
    }

    /** @param closed ends the subscription without waiting for its handlers */
    Mono<Void> run(Mono<Void> closed) {
        Mono<Void> stopping = request.stop()
                .onErrorComplete()
                .then(Mono.fromRunnable(() -> {
                    reader.leave(this);
                    engine.stop();
                }))
                .then(Mono.never());
        Mono<Void> joining = Mono.fromRunnable(() -> reader.join(this)).then(Mono.never());
        return Mono.using(
                        () -> this,
                        self -> Mono.firstWithSignal(engine.run(), joining, closed, stopping, keepHidden()),
                        Subscriber::end)
                .then(queue.whenSettled());
    }

    /** A message is extended when half of its timeout has passed at the latest, and most are deleted before. */
    private Mono<Void> keepHidden() {
        Duration interval = Duration.ofSeconds(settings.visibilitySeconds).dividedBy(4);
        return Mono.delay(interval, time.scheduler())
                .flatMap(tick -> queue.hide(heldLongerThan(interval), settings.visibilitySeconds))
                .repeat()
                .then();
    }

    private List<String> heldLongerThan(Duration age) {
        synchronized (held) {
            return held.entrySet().stream()
                    .filter(entry -> time.since(entry.getValue()).compareTo(age) >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private void end() {
        reader.leave(this);
        List<String> unhandled;
        synchronized (held) {
            isEnded = true;
            unhandled = List.copyOf(held.keySet());
            held.clear();
        }
        queue.giveBack(unhandled, Duration.ZERO);
    }

    Mono<Void> whenRoom() {
        return engine.whenRoom();
    }

    int room() {
        return Math.max(0, engine.room());
    }

    void fail(Throwable error) {
        engine.fail(error);
    }

    /** False if the subscription has ended. */
    boolean add(List<HiddenMessage> messages) {
        synchronized (held) {
            if (isEnded) {
                return false;
            }
            messages.forEach(received -> held.put(received.receipt(), time.nanoTime()));
        }
        engine.addAll(messages);
        return true;
    }

    private String letGo(HiddenMessage received) {
        synchronized (held) {
            held.remove(received.receipt());
        }
        return received.receipt();
    }

    @Override
    public @Nullable String key(HiddenMessage received) {
        return settings.isFifo ? received.messageGroup() : message(received).key();
    }

    @Override
    public long size(HiddenMessage received) {
        return received.size();
    }

    @Override
    public int failures(HiddenMessage received) {
        // In a FIFO queue, a message also comes back because one before it has failed.
        return settings.isFifo ? received.receipts() - 1 : 0;
    }

    @Override
    public void acknowledge(HiddenMessage received) {
        queue.delete(letGo(received));
    }

    @Override
    public AfterFailure failed(HiddenMessage received, Throwable error) {
        if (received.hasReached(settings.retryLimit)) {
            LOG.warn(
                    "A message of topic {} is deleted after {} receipts, as messageRetryLimit demands: {}",
                    request.topic(),
                    received.receipts(),
                    ErrorMessages.of(error));
            acknowledge(received);
            return AfterFailure.SKIP;
        }
        return giveBack(received, backoff.after(received.receipts()));
    }

    @Override
    public AfterFailure handedBack(HiddenMessage received) {
        return giveBack(received, Duration.ofSeconds(1));
    }

    private AfterFailure giveBack(HiddenMessage received, Duration pause) {
        if (settings.isFifo) {
            return AfterFailure.POSTPONE;
        }
        queue.giveBack(List.of(letGo(received)), pause);
        return AfterFailure.SKIP;
    }

    /** SQS hands out no message of a group while its first one is hidden. */
    @Override
    public Mono<Void> postpone(List<HiddenMessage> events, int failures, Duration pause) {
        List<String> receipts = events.stream().map(this::letGo).toList();
        queue.giveBack(receipts.subList(0, 1), pause);
        queue.giveBack(receipts.subList(1, receipts.size()), Duration.ZERO);
        return Mono.empty();
    }
}
