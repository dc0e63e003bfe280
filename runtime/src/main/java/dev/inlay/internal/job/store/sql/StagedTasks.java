package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.OnDuplicate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The tasks with a key against duplicates that transactions of the application have inserted. Each has a unique row until after the
 * commit. An uncommitted row with the real key would block all who insert that key: other transactions, up to a deadlock, and the
 * {@link JobWriter}. Thread-safe.
 */
final class StagedTasks {

    /** The queue that the tasks are for follows. It sorts between the parked queues, so their poll finds what a crash has left. */
    static final String QUEUE = "staged:";

    private static final Logger LOG = LoggerFactory.getLogger(StagedTasks.class);

    static final int BATCH = 500;
    static final int SUFFIX_LENGTH = 17;

    private final JobScope scope;
    private final JobWriter writes;
    private final QueueFloors floors;
    private final JobDialect dialect;
    private final StagedChoices choices;
    private final Set<String> recovering = ConcurrentHashMap.newKeySet();
    private final Map<String, Promotion> waiting = new ConcurrentHashMap<>();
    private final Set<Promotion> running = ConcurrentHashMap.newKeySet();

    StagedTasks(JobScope scope, JobWriter writes, QueueFloors floors) {
        this.scope = scope;
        this.writes = writes;
        this.floors = floors;
        this.dialect = scope.dialect();
        this.choices = new StagedChoices(scope);
    }

    static String keyOf(Trigger task) {
        return task.key() + "#" + HexFormat.of().toHexDigits(task.generation());
    }

    /** The inverse of {@link #keyOf}, for a trigger that was read from a staged row. */
    static String finalKeyOf(Trigger staged) {
        return staged.key().substring(0, staged.key().length() - SUFFIX_LENGTH);
    }

    /**
     * Gives the committed tasks of a staged queue their keys, and decides on the duplicates. After a failure, the next poll does so.
     *
     * @param created of the caller's first task. {@link StagedChoices} begin there, so that they do not wait for the burst of another caller
     * @param grown gets each queue that {@link StagedChoices} have added to, with the earliest due time
     */
    Mono<Void> promote(String staged, long created, BiConsumer<String, Instant> grown) {
        return Objects.requireNonNull(waiting.compute(staged, (same, present) -> {
                    Promotion next = present == null ? new Promotion(staged, grown) : present;
                    next.created = Math.min(next.created, created);
                    running.add(next);
                    return next;
                }))
                .end;
    }

    /** Serves all commits that precede its first statement. */
    private final class Promotion {

        private final String staged;
        private final Mono<Void> end;
        private volatile long created = Long.MAX_VALUE;
        private volatile long floor = QueueFloors.NONE;

        /** The tasks that are left to a later poll. Batches do not overlap. */
        private int skipped;

        Promotion(String staged, BiConsumer<String, Instant> grown) {
            this.staged = staged;
            OnDuplicate choice = StagedChoices.choiceOf(staged);
            Mono<Boolean> batch = choice == null ? dropDuplicates() : decide(choice, grown);
            this.end = batch.repeat()
                    .takeUntil(hasMore -> !hasMore)
                    .then()
                    .doOnError(error -> LOG.warn(
                            "Committed tasks with a key have to wait for the database: {}", ErrorMessages.of(error)))
                    .onErrorComplete()
                    .doOnTerminate(() -> {
                        waiting.remove(staged, this);
                        running.remove(this);
                    })
                    .cache();
        }

        private long begin() {
            waiting.remove(staged, this);
            floor = floors.of(staged);
            return floor;
        }

        private Mono<Boolean> dropDuplicates() {
            String queue = staged.substring(QUEUE.length());
            return dialect.promote(
                            writes, () -> new JobDialect.Promotion(scope.stored(staged), begin(), scope.stored(queue)))
                    .doOnTerminate(() -> floors.lower(queue, floor))
                    .map(moved -> moved == BATCH);
        }

        private Mono<Boolean> decide(OnDuplicate choice, BiConsumer<String, Instant> grown) {
            Work<StagedChoices.Batch> withoutWaiting =
                    session -> choices.promote(session, choice, Math.max(begin(), created), skipped, false);
            // A poll would meet the same lock each second.
            return writes.transactionOr(
                            session -> choices.promote(
                                    session,
                                    choice,
                                    Math.max(begin(), created),
                                    skipped,
                                    created != QueueFloors.NONE && skipped == 0),
                            withoutWaiting)
                    .doOnNext(batch -> {
                        skipped += batch.waiting();
                        batch.grown().forEach(grown);
                    })
                    .map(StagedChoices.Batch::hasMore);
        }
    }

    /** @param queues those that have jobs */
    void recover(List<String> queues) {
        for (String queue : queues) {
            if ((queue.startsWith(QUEUE) || StagedChoices.choiceOf(queue) != null) && recovering.add(queue)) {
                promote(queue, QueueFloors.NONE, (grown, due) -> floors.lower(grown, Micros.of(due)))
                        .doOnTerminate(() -> recovering.remove(queue))
                        .subscribe();
            }
        }
    }

    /** Lets a call for a key find the task that this instance has just committed. */
    <T> Mono<T> afterPromotion(String key, Mono<T> call) {
        return key.contains(TaskNames.PREFIX)
                ? Mono.defer(() ->
                                Mono.when(running.stream().map(each -> each.end).toList()))
                        .then(call)
                : call;
    }
}
