package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.job.JobChangeGroups;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Publishes the events of the table that are for one component, so that a broker that is down delays no other. Events with
 * different keys are published at the same time, those with the same key one after the other.
 *
 * <p>Thread-safe. Rounds never overlap.
 */
final class ComponentRelay {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRelay.class);

    /** After this time the others go on, too. */
    private static final Duration MAX_ROUND = Duration.ofSeconds(1);

    /** Components have timeouts of their own; this one is for those that have none. */
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(30);

    /** If so many events have failed and none was accepted, the broker is down, and all wait. */
    private static final int MANY_FAILURES = 50;

    private static final Duration OUTAGE_PAUSE = Duration.ofSeconds(1);

    /** A round does not wait for a slow broker, so the batches of several can be in memory. */
    static final int MAX_BYTES_IN_PROGRESS = 4 * OutboxTable.BATCH_BYTES;

    private final String pubsub;
    private final OutboxTable table;
    private final RelayLease lease;
    private final Function<PublishRequest, Mono<Void>> broker;
    private final TimeSource time;
    private final FailedEvents failed;

    /** Events that the broker has and the table still has, too: their ids with their fingerprints. */
    private final Map<Long, Integer> published = new ConcurrentHashMap<>();

    /**
     * What was published when the database failed. A standby that has taken over may have given the same ids to other events, so
     * these are only deleted after they have been read again.
     */
    private final Map<Long, Integer> doubtful = new ConcurrentHashMap<>();

    /** The ids of the events in progress, with their keys; of those with the same key, the first. */
    private final Map<Long, String> inProgress = new ConcurrentHashMap<>();

    private final AtomicLong bytesInProgress = new AtomicLong();
    private final AtomicInteger wakes = new AtomicInteger();
    private final Sinks.Empty<Void> stopped = Sinks.empty();
    private final AtomicReference<Sinks.Empty<Void>> nextRound = new AtomicReference<>(Sinks.empty());
    private volatile boolean isStopping;
    private volatile boolean isTroubled;

    // Only used by rounds.
    private int handledWakes;
    private boolean hasMore;

    /** The events up to this id are left out until the end of the table is reached; 0 to start at its beginning. */
    private long passed;

    private long pausedUntil;
    private @Nullable String reported;

    ComponentRelay(
            String pubsub,
            OutboxTable table,
            RelayLease lease,
            Function<PublishRequest, Mono<Void>> broker,
            TimeSource time) {
        this.pubsub = pubsub;
        this.table = table;
        this.lease = lease;
        this.broker = broker;
        this.time = time;
        this.failed = new FailedEvents(time);
        this.pausedUntil = time.nanoTime();
    }

    /** Publishes what is in the table, now or after the round in progress. */
    void wake() {
        if (wakes.getAndIncrement() == 0) {
            Mono.defer(this::signalledRound)
                    .repeat(() -> hasMore || wakes.addAndGet(-handledWakes) > 0)
                    .doFinally(signal -> {
                        if (isStopping && inProgress.isEmpty()) {
                            stopped.tryEmitEmpty();
                        }
                    })
                    .subscribe();
        }
    }

    boolean isInRound() {
        return wakes.get() > 0;
    }

    /** Completes when a round has ended that begins after this call, which must be followed by a {@link #wake}. */
    Mono<Void> endOfNextRound() {
        return Objects.requireNonNull(nextRound.get()).asMono();
    }

    /** Completes when the events that can be published now are. */
    Mono<Void> stop() {
        return Mono.defer(() -> {
            isStopping = true;
            wake();
            return stopped.asMono();
        });
    }

    /** Tries the events once more that the broker did not accept for long. Those that wait for them go on after a success. */
    Mono<Void> retryRejected() {
        return Mono.defer(() -> retryRejected(0)).onErrorComplete();
    }

    private Mono<Void> retryRejected(long passed) {
        if (!lease.isHeld()) {
            return Mono.empty();
        }
        return table.rejected(pubsub, passed)
                .flatMap(batch -> Flux.fromIterable(byKey(batch.events()))
                        .flatMap(sameKey -> Flux.fromIterable(sameKey)
                                .concatMap(this::retry)
                                .onErrorComplete())
                        .then(Mono.defer(() -> {
                            wake();
                            return batch.isFull() ? retryRejected(batch.last()) : Mono.empty();
                        })));
    }

    private Mono<Void> retry(StoredEvent event) {
        return send(event)
                .then(table.delete(List.of(event.id())))
                .onErrorResume(UndeliverableException.class, refusal -> keepAsDeadLetter(event, refusal));
    }

    private Mono<Void> keepAsDeadLetter(StoredEvent event, UndeliverableException refusal) {
        String reason = ErrorMessages.of(refusal).replaceAll("\\p{Cntrl}", " ");
        return table.keepAsDeadLetter(event.id(), reason).doOnSuccess(kept -> {
            failed.accepted(event);
            LOG.error(
                    "A committed message is kept as a dead letter in the row {} of the table {}, because {} (cure: deliver or"
                            + " discard it on the dashboard's page Outbox; or set rejected = 0 in that row, or delete the row)",
                    event.id(),
                    table.name(),
                    reason);
        });
    }

    private Mono<Void> send(StoredEvent event) {
        Throwable failure = event.failure();
        return failure != null
                ? Mono.error(failure)
                : broker.apply(event.request()).timeout(PUBLISH_TIMEOUT, time.scheduler());
    }

    private Mono<Void> signalledRound() {
        // In this order, so that whoever gets the new signal causes another round.
        handledWakes = wakes.get();
        Sinks.Empty<Void> ended = nextRound.getAndSet(Sinks.empty());
        return round().doOnTerminate(ended::tryEmitEmpty);
    }

    private Mono<Void> round() {
        hasMore = false;
        if (!lease.isHeld() || pausedUntil - time.nanoTime() > 0 || bytesInProgress.get() >= MAX_BYTES_IN_PROGRESS) {
            return Mono.empty();
        }
        Map<Long, String> waiting = new HashMap<>(inProgress);
        waiting.putAll(failed.waiting());
        return table.next(pubsub, passed, waiting)
                .flatMap(this::publish)
                .doOnSuccess(nothing -> reported = null)
                .onErrorResume(error -> {
                    doubtPublished();
                    String reason = ErrorMessages.of(error);
                    if (!reason.equals(reported)) {
                        reported = reason;
                        LOG.warn(
                                "The events for '{}' in the table {} have to wait for the database: {}",
                                pubsub,
                                table.name(),
                                reason);
                    }
                    return Mono.empty();
                });
    }

    private void doubtPublished() {
        if (!published.isEmpty()) {
            doubtful.clear();
            doubtful.putAll(published);
            published.keySet().removeAll(doubtful.keySet());
        }
    }

    private static int fingerprint(StoredEvent event) {
        return 31 * Arrays.hashCode(event.request().data())
                + event.request().metadata().hashCode();
    }

    private Mono<Void> publish(OutboxTable.Batch batch) {
        long bytes = batch.bytes();
        bytesInProgress.addAndGet(bytes);
        Collection<List<StoredEvent>> byKey = byKey(batch.events());
        byKey.forEach(
                sameKey -> inProgress.put(sameKey.get(0).id(), sameKey.get(0).key()));
        Mono<Void> publications = Flux.fromIterable(byKey)
                .flatMap(this::publishInOrder, OutboxTable.BATCH)
                .then()
                .doOnTerminate(() -> bytesInProgress.addAndGet(-bytes))
                .cache();
        Mono<Void> goOn =
                Mono.fromRunnable(() -> publications.doOnTerminate(this::wake).subscribe());
        return publications.timeout(MAX_ROUND, goOn, time.scheduler()).then(Mono.defer(() -> finish(batch)));
    }

    private Mono<Void> finish(OutboxTable.Batch batch) {
        List<Long> done = List.copyOf(published.keySet());
        hasMore = batch.isFull() && !done.isEmpty();
        passed = done.isEmpty() || passed > 0 ? batch.last() : 0;
        if (done.isEmpty()) {
            if (!batch.events().isEmpty() && failed.size() >= MANY_FAILURES) {
                pausedUntil = time.nanoTime() + OUTAGE_PAUSE.toNanos();
            }
            return Mono.empty();
        }
        return table.delete(done).doOnSuccess(nothing -> done.forEach(published::remove));
    }

    private static Collection<List<StoredEvent>> byKey(List<StoredEvent> events) {
        Map<Object, List<StoredEvent>> byKey = new LinkedHashMap<>();
        for (StoredEvent event : events) {
            Object key = event.key().isEmpty() ? event.id() : event.key();
            byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(event);
        }
        return byKey.values();
    }

    /** The first failure ends it, and so does the loss of the lease: a late copy would undo what later changes of a job have done. */
    private Flux<StoredEvent> publishInOrder(List<StoredEvent> events) {
        return Flux.fromIterable(JobChangeGroups.of(events))
                .takeWhile(group -> lease.isHeld())
                .concatMap(
                        group -> group.size() == 1
                                ? publish(group.get(0))
                                : Flux.fromIterable(group).flatMapDelayError(this::publish, OutboxTable.BATCH, 1),
                        0)
                .onErrorComplete()
                .doOnTerminate(() -> inProgress.remove(events.get(0).id()));
    }

    private Mono<StoredEvent> publish(StoredEvent event) {
        Integer fingerprint = fingerprint(event);
        if (fingerprint.equals(published.get(event.id())) || fingerprint.equals(doubtful.remove(event.id()))) {
            published.put(event.id(), fingerprint);
            return Mono.just(event);
        }
        return send(event)
                .then(Mono.fromSupplier(() -> {
                    published.put(event.id(), fingerprint);
                    failed.accepted(event);
                    if (isTroubled && failed.size() == 0) {
                        isTroubled = false;
                        LOG.info("'{}' accepts the events of the table {} again", pubsub, table.name());
                    }
                    return event;
                }))
                .onErrorResume(
                        UndeliverableException.class,
                        refusal -> keepAsDeadLetter(event, refusal).thenReturn(event))
                .onErrorResume(error -> failed(event, error).then(Mono.error(error)));
    }

    private Mono<Void> failed(StoredEvent event, Throwable error) {
        String reason = ErrorMessages.of(error);
        if (failed.failed(event)) {
            LOG.error(
                    "'{}' accepts other events, but not the one with the id {} in the table {}. Those with the same key wait"
                            + " until it is accepted, which is tried each minute, or deleted: {}",
                    pubsub,
                    event.id(),
                    table.name(),
                    reason);
            return table.reject(event.id(), reason);
        }
        if (!isTroubled) {
            isTroubled = true;
            LOG.warn(
                    "Events wait in the table {}, because '{}' does not accept them: {}", table.name(), pubsub, reason);
        }
        return Mono.empty();
    }
}
