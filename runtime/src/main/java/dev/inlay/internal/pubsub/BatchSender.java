package dev.inlay.internal.pubsub;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.DeliveryOutcomes;
import dev.inlay.internal.block.RejectedEventException;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.pubsub.Subscription.Batches;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.MessageBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Gathers the events that the broker has handed over, and sends several with one call. Each event has its own result. Only
 * those without one are sent again when the resiliency policy retries.
 *
 * <p>Invariant: batches are sent one after the other, so that events stay in order. Thread-safe.
 */
final class BatchSender implements EventSender {

    /** Dapr's name for brokers that do not hand over another message before the last one is done. */
    private static final String IMMEDIATE = "BULK_SUBSCRIBE_IMMEDIATE";

    private final Subscription subscription;
    private final Batches batches;
    private final BlockContext context;
    private final AppReceiver application;
    private final Disposable.Swap timer = Disposables.swap();
    private final List<Entry> waiting = new ArrayList<>();

    /** Whether the first event has waited long enough. */
    private boolean isDue;

    private boolean isSending;
    private boolean isStopping;

    /** An event that waits for its result. */
    private record Entry(ReceivedEvent event, MonoSink<DeliveryStatus> result) {}

    /** @param stop when it completes, events do not wait for others any more */
    BatchSender(
            Subscription subscription,
            Batches batches,
            BlockContext context,
            AppReceiver application,
            Mono<Void> stop) {
        this.subscription = subscription;
        this.batches = batches;
        this.context = context;
        this.application = application;
        stop.subscribe(done -> {}, error -> {}, this::stop);
    }

    @Override
    public Mono<DeliveryStatus> send(ReceivedEvent event) {
        return Mono.create(result -> {
            Entry entry = new Entry(event, result);
            result.onCancel(() -> remove(entry));
            add(entry);
        });
    }

    private void add(Entry entry) {
        synchronized (this) {
            waiting.add(entry);
            if (waiting.size() == 1) {
                startTimer();
            }
        }
        sendNext();
    }

    private synchronized void remove(Entry entry) {
        waiting.remove(entry);
    }

    private void startTimer() {
        isDue = false;
        Duration wait = isImmediate() ? Duration.ZERO : batches.maxWait();
        timer.update(context.time().pause(wait).onErrorComplete().subscribe(null, null, this::timeIsUp));
    }

    private boolean isImmediate() {
        ComponentHandle<MessageBroker> handle = context.components().find(MessageBroker.class, subscription.pubsub());
        MessageBroker broker = handle == null ? null : handle.ifReady();
        return broker != null && broker.capabilities().contains(IMMEDIATE);
    }

    private void timeIsUp() {
        synchronized (this) {
            isDue = true;
        }
        sendNext();
    }

    private void stop() {
        synchronized (this) {
            isStopping = true;
        }
        sendNext();
    }

    private void sendNext() {
        List<Entry> batch;
        synchronized (this) {
            boolean isComplete = isDue || isStopping || waiting.size() >= batches.maxEvents();
            if (isSending || waiting.isEmpty() || !isComplete) {
                return;
            }
            isSending = true;
            List<Entry> first = waiting.subList(0, Math.min(waiting.size(), batches.maxEvents()));
            batch = List.copyOf(first);
            first.clear();
            if (!waiting.isEmpty()) {
                startTimer();
            }
        }
        Map<String, Map<String, Entry>> byPath = new LinkedHashMap<>();
        batch.forEach(entry -> byPath.computeIfAbsent(entry.event().path(), path -> new LinkedHashMap<>())
                .put(RandomIds.uuid(), entry));
        Flux.fromIterable(byPath.entrySet())
                .concatMap(group -> send(group.getKey(), group.getValue()))
                .subscribeOn(context.time().detachedScheduler())
                .doFinally(end -> {
                    synchronized (this) {
                        isSending = false;
                    }
                    sendNext();
                })
                .subscribe();
    }

    /** Never fails: events without a result get the error. */
    private Mono<Void> send(String path, Map<String, Entry> entries) {
        return new InboundPolicy(context, subscription)
                .current()
                .run(() -> attempt(path, entries), new DeliveryOutcomes<>(false))
                .onErrorResume(error -> {
                    entries.values().forEach(entry -> entry.result().error(error));
                    return Mono.empty();
                });
    }

    /** @param entries those that get a result are removed */
    private Mono<Void> attempt(String path, Map<String, Entry> entries) {
        Map<String, ReceivedEvent> events = new LinkedHashMap<>();
        entries.forEach((id, entry) -> events.put(id, entry.event()));
        EventBatch batch = new EventBatch(subscription.pubsub(), subscription.topic(), path, events);
        return observe(
                        PubsubBlock.BATCH_DELIVERY,
                        MessageHeaders.empty(),
                        trace -> Handoff.fromIo(
                                application.deliver(batch, trace),
                                context.time().detachedScheduler()))
                .onErrorResume(error -> finish(entries, Map.of()).then(Mono.error(error)))
                .flatMap(statuses -> finish(entries, statuses))
                .then(Mono.defer(() -> entries.isEmpty()
                        ? Mono.empty()
                        : Mono.error(new RejectedEventException(
                                path + " did not accept " + entries.size() + " of " + events.size() + " events", 0))));
    }

    /** Counts each event, and completes those with a status. */
    private Mono<Void> finish(Map<String, Entry> entries, Map<String, DeliveryStatus> statuses) {
        return Flux.fromIterable(List.copyOf(entries.entrySet()))
                .concatMap(entry -> observe(
                                PubsubBlock.BATCHED_EVENT,
                                entry.getValue().event().event().trace(),
                                trace -> statuses.containsKey(entry.getKey())
                                        ? Mono.just(statuses.get(entry.getKey()))
                                        : Mono.error(new RejectedEventException("the event has no status", 0)))
                        .doOnNext(status -> {
                            entries.remove(entry.getKey());
                            entry.getValue().result().success(status);
                        })
                        .onErrorComplete())
                .then();
    }

    private <T> Mono<T> observe(
            ComponentObservation observation, MessageHeaders trace, Function<MessageHeaders, Mono<T>> call) {
        return context.telemetry()
                .observeInbound(observation, subscription.pubsub(), subscription.topic(), trace, call);
    }
}
