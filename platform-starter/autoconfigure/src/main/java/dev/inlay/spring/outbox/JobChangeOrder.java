package dev.inlay.spring.outbox;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.JobOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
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
final class JobChangeOrder {

    private static final Logger LOG = LoggerFactory.getLogger(JobChangeOrder.class);

    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    /** Among the recent topics after each change. */
    private static final String SOME_JOB = "";

    private final OutboxTable table;
    private final Runnable wakeRelay;
    private final TimeSource time;
    private final RecentKeys recentTopics;
    private final AtomicInteger unstored = new AtomicInteger();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isStopping;

    /** One at a time, so that a lookup sees the earlier inserts. */
    private final Limiter statements =
            new Limiter("the changes of jobs in the outbox", 1, new QueueLimit(10_000, 8 << 20));

    JobChangeOrder(OutboxTable table, Runnable wakeRelay, TimeSource time) {
        this.table = table;
        this.wakeRelay = wakeRelay;
        this.time = time;
        this.recentTopics = new RecentKeys(time);
    }

    /** Ignores events that are no changes of jobs. */
    void remember(PublishRequest stored) {
        if (stored.pubsub().equals(JobChanges.DESTINATION)) {
            recentTopics.add(stored.topic());
            recentTopics.add(SOME_JOB);
        }
    }

    /** Whether this instance has just stored a change of the job. */
    boolean isRecent(String topic) {
        return recentTopics.has(topic.equals(JobOutbox.ANY_JOB) ? SOME_JOB : topic)
                || recentTopics.has(JobOutbox.ANY_JOB);
    }

    void warnIfRecent(String topic) {
        if (isRecent(topic) && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "A job was changed outside a transaction right after a change in a transaction, and the later change can overtake the earlier one"
                            + " (cure: set inlay.defaults=2 or inlay.outbox.ordered-jobs=true; to keep this behaviour, set inlay.outbox.ordered-jobs=false)");
        }
    }

    /** Whether a change of the same job waits. If the table does not tell in time, whether this instance may have just stored one. */
    Mono<Boolean> mayConflict(String topic, boolean isTableKnown, boolean holdsConnection) {
        List<String> topics = topic.equals(JobOutbox.ANY_JOB) ? List.of() : List.of(topic, JobOutbox.ANY_JOB);
        Mono<Boolean> lookup = (isTableKnown ? Mono.just(true) : table.exists())
                .flatMap(exists -> exists ? table.hasTopic(JobChanges.DESTINATION, topics) : Mono.just(false));
        // A lookup whose caller has gone on would only delay the inserts behind it.
        AtomicBoolean isAwaited = new AtomicBoolean(true);
        return SideCalls.detached(
                        () -> statements.run(topic.length(), Mono.defer(() -> isAwaited.get() ? lookup : Mono.empty())))
                .timeout(holdsConnection ? OutboxRelay.MAX_LOOKUP : MAX_WAIT, time.scheduler())
                .onErrorResume(unknown -> {
                    isAwaited.set(false);
                    return Mono.just(unstored.get() > 0 || isRecent(topic) || recentTopics.isIncomplete());
                });
    }

    /**
     * No caller waits for long, because the insert may need the very connection that the caller holds. With R2DBC or an open
     * {@code EntityManager}, nothing shows that it holds one.
     */
    Mono<Void> append(PublishRequest change) {
        Mono<Void> insert = Mono.defer(() -> table.addAndCommit(change, time.now()))
                .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofMillis(100))
                        .maxBackoff(MAX_WAIT)
                        .scheduler(time.scheduler())
                        .filter(error -> !isStopping && !isPermanent(error)))
                .doOnSuccess(done -> {
                    remember(change);
                    wakeRelay.run();
                });
        return SideCalls.detached(() -> statements
                        .run(change.data().length, insert)
                        .doFirst(unstored::incrementAndGet)
                        .doOnTerminate(unstored::decrementAndGet)
                        .doOnError(error -> LOG.error(
                                "A change of a job could not be stored in the table {}: {}",
                                table.name(),
                                ErrorMessages.of(error))))
                .timeout(MAX_WAIT, Mono.empty(), time.scheduler());
    }

    private static boolean isPermanent(Throwable error) {
        return error instanceof MissingTableException
                || error instanceof NewerFormatException
                || error instanceof InvalidDataAccessResourceUsageException
                || error instanceof DataIntegrityViolationException;
    }

    /** Completes when each change whose caller has gone on has had its last attempt. */
    Mono<Void> stop() {
        isStopping = true;
        return unstored.get() == 0
                ? Mono.empty()
                : statements.run(0, Mono.<Void>empty()).onErrorComplete();
    }
}
