package dev.inlay.spring.internal.job;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.outbox.OutboxRelay;
import dev.inlay.spring.internal.outbox.OutboxTable;
import dev.inlay.spring.internal.outbox.RecentKeys;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlStates;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Keeps a change of a job outside a transaction from overtaking a committed change of that job, by appending it to the table. It
 * cannot wait for the relay instead: in {@code afterCommit}, callers still hold the connections that the relay needs. Thread-safe.
 */
public final class JobChangeOrder {

    private static final Logger LOG = LoggerFactory.getLogger(JobChangeOrder.class);

    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    /** Among the recent topics after each change. */
    private static final String SOME_JOB = "";

    private final OutboxTable table;
    private final JobChangeLookups lookups;
    private final Runnable wakeRelay;
    private final TimeSource time;
    private final RecentKeys recentTopics;

    /** The number of appended changes that are not in the table yet, by their topics. */
    private final Map<String, Integer> unstored = new ConcurrentHashMap<>();

    /** The statements that are still queued or running, although their callers have gone on. */
    private final AtomicInteger overdue = new AtomicInteger();

    private volatile boolean isStopping;

    /** One at a time, so that a lookup sees the earlier inserts. */
    private final Limiter statements =
            new Limiter("the changes of jobs in the outbox", 1, new QueueLimit(10_000, 8 << 20));

    public JobChangeOrder(OutboxTable table, Runnable wakeRelay, TimeSource time) {
        this.table = table;
        this.lookups = new JobChangeLookups(table);
        this.wakeRelay = wakeRelay;
        this.time = time;
        this.recentTopics = new RecentKeys(time);
    }

    /** Ignores events that are no changes of jobs. */
    public void remember(String pubsub, String topic) {
        if (pubsub.equals(JobChanges.DESTINATION)) {
            recentTopics.add(topic);
            recentTopics.add(SOME_JOB);
        }
    }

    /** Whether this instance has just stored a change of the job. */
    public boolean isRecent(String topic) {
        return recentTopics.has(topic.equals(JobOutbox.ANY_JOB) ? SOME_JOB : topic)
                || recentTopics.has(JobOutbox.ANY_JOB);
    }

    /**
     * Stores a change if one of the same job waits, and tells whether it did. Fails unless the database answers, so it is only for statements
     * that need no connection of the callers.
     */
    public Mono<Boolean> appendIfConflicts(String topic, Mono<PublishRequest> change) {
        Mono<Boolean> insert = change.flatMap(each -> SideCalls.detached(
                        () -> table.addAndCommit(each, time.now()).doOnSuccess(done -> wakeRelay.run())))
                .thenReturn(true);
        return lookups.hasChange(topic)
                .onErrorReturn(SqlStates::isMissingTable, false)
                .flatMap(conflicts -> conflicts ? insert : Mono.just(false));
    }

    /** Whether a change of the same job waits. If the table does not tell in time, whether this instance may have just stored one. */
    public Mono<Boolean> mayConflict(String topic, boolean isTableKnown, boolean holdsConnection) {
        List<String> topics = topic.equals(JobOutbox.ANY_JOB) ? List.of() : List.of(topic, JobOutbox.ANY_JOB);
        Mono<Boolean> hasTable = isTableKnown ? Mono.just(true) : table.exists();
        Mono<Boolean> guess = Mono.fromSupplier(
                () -> (topics.isEmpty() ? !unstored.isEmpty() : topics.stream().anyMatch(unstored::containsKey))
                        || isRecent(topic)
                        || recentTopics.isIncomplete());
        // A lookup whose caller has gone on would only delay those behind it.
        AtomicBoolean isAwaited = new AtomicBoolean(true);
        // Only the check of the table takes a turn, which is after the earlier inserts.
        Mono<Boolean> queued = statements
                .run(topic.length(), Mono.defer(() -> isAwaited.get() ? hasTable : Mono.empty()))
                .flatMap(exists -> exists ? lookups.hasChange(topic) : Mono.just(false));
        return Mono.defer(() -> holdsConnection && overdue.get() > 0
                        ? Mono.<Boolean>empty()
                        : awaitBriefly(queued, holdsConnection))
                .onErrorComplete()
                .doOnTerminate(() -> isAwaited.set(false))
                .switchIfEmpty(guess);
    }

    /**
     * Empty after a timeout, while the statement goes on. It may need the very connection that the caller holds, and with R2DBC nothing
     * shows that the caller holds one. While the pool is exhausted, callers that wait would keep it so.
     */
    private <T> Mono<T> awaitBriefly(Mono<T> statement, boolean holdsConnection) {
        return Mono.defer(() -> {
            Duration timeout = overdue.get() > 0
                    ? (holdsConnection ? Duration.ZERO : OutboxRelay.MAX_LOOKUP)
                    : (holdsConnection ? OutboxRelay.MAX_LOOKUP : MAX_WAIT);
            // Queued before the timeout can fire, and outside the caller's reactive transaction.
            CompletableFuture<T> result = statement.toFuture();
            Mono<T> started = Mono.fromFuture(result, true);
            if (result.isDone()) {
                // The refusal of a full queue must not race with the timeout.
                return started;
            }
            return started.timeout(
                    timeout,
                    Mono.fromRunnable(() -> {
                        overdue.incrementAndGet();
                        started.onErrorComplete()
                                .doOnTerminate(overdue::decrementAndGet)
                                .subscribe();
                    }),
                    time.scheduler());
        });
    }

    public Mono<Void> append(PublishRequest change, boolean holdsConnection) {
        Mono<Void> insert = Mono.defer(() -> table.addAndCommit(change, time.now()))
                .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofMillis(100))
                        .maxBackoff(MAX_WAIT)
                        .scheduler(time.scheduler())
                        .filter(error -> !isStopping && !isPermanent(error)))
                .doOnSuccess(done -> {
                    remember(change.pubsub(), change.topic());
                    wakeRelay.run();
                });
        return Mono.defer(() -> {
            unstored.merge(change.topic(), 1, Integer::sum);
            return awaitBriefly(
                    statements
                            .run(change.data().length, insert)
                            .doOnTerminate(() -> unstored.computeIfPresent(
                                    change.topic(), (topic, count) -> count == 1 ? null : count - 1))
                            .doOnError(error -> LOG.error(
                                    "A change of a job could not be stored in the table {}: {}",
                                    table.name(),
                                    ErrorMessages.of(error))),
                    holdsConnection);
        });
    }

    private static boolean isPermanent(Throwable error) {
        return error instanceof MissingTableException
                || error instanceof NewerFormatException
                || error instanceof InvalidDataAccessResourceUsageException
                || error instanceof DataIntegrityViolationException;
    }

    /** Completes when each change whose caller has gone on has had its last attempt. */
    public Mono<Void> stop() {
        isStopping = true;
        return unstored.isEmpty()
                ? Mono.empty()
                : statements.run(0, Mono.<Void>empty()).onErrorComplete();
    }
}
