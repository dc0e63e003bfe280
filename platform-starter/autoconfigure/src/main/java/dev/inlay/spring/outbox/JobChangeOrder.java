package dev.inlay.spring.outbox;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.JobOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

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

    /** Whether a change of the same job waits. If the table does not tell in time, whether this instance has just stored one. */
    Mono<Boolean> mayConflict(String topic, boolean isTableKnown, boolean holdsConnection) {
        boolean isForAny = topic.equals(JobOutbox.ANY_JOB);
        List<String> topics = isForAny ? List.of() : List.of(topic, JobOutbox.ANY_JOB);
        Mono<Boolean> lookup = (isTableKnown ? Mono.just(true) : table.exists())
                .flatMap(exists -> exists ? table.hasTopic(JobChanges.DESTINATION, topics) : Mono.just(false));
        return SideCalls.detached(() -> statements.run(topic.length(), lookup))
                .timeout(holdsConnection ? OutboxRelay.MAX_LOOKUP : MAX_WAIT, time.scheduler())
                .onErrorResume(unknown -> Mono.just(
                        recentTopics.has(isForAny ? SOME_JOB : topic) || recentTopics.has(JobOutbox.ANY_JOB)));
    }

    /** A caller that holds a connection does not wait for long, because the insert may need that very connection. */
    Mono<Void> append(PublishRequest change, boolean holdsConnection) {
        remember(change);
        Mono<Void> insert = SideCalls.detached(() -> statements
                .run(change.data().length, table.addAndCommit(change, time.now()))
                .doOnSuccess(done -> wakeRelay.run())
                .doOnError(error -> LOG.error(
                        "A change of a job could not be stored in the table {}: {}",
                        table.name(),
                        ErrorMessages.of(error))));
        return holdsConnection ? insert.timeout(MAX_WAIT, Mono.empty(), time.scheduler()) : insert;
    }
}
