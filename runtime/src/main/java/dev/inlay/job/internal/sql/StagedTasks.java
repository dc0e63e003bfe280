package dev.inlay.job.internal.sql;

import dev.inlay.error.ErrorMessages;
import dev.inlay.job.internal.trigger.TaskNames;
import dev.inlay.job.internal.trigger.Trigger;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Set<String> recovering = ConcurrentHashMap.newKeySet();
    private final Map<String, Promotion> waiting = new ConcurrentHashMap<>();
    private final Set<Promotion> running = ConcurrentHashMap.newKeySet();

    StagedTasks(JobScope scope, JobWriter writes, QueueFloors floors) {
        this.scope = scope;
        this.writes = writes;
        this.floors = floors;
        this.dialect = scope.dialect();
    }

    static String keyOf(Trigger task) {
        return task.key() + "#" + HexFormat.of().toHexDigits(task.generation());
    }

    /** Gives the committed tasks for a queue their keys, and drops the duplicates. After a failure, the next poll does so. */
    void promote(String queue, Runnable afterwards) {
        Promotion next = waiting.computeIfAbsent(queue, absent -> {
            Promotion created = new Promotion(queue);
            running.add(created);
            return created;
        });
        next.end.doOnTerminate(afterwards).subscribe();
    }

    /** Serves all commits that precede its first statement. */
    private final class Promotion {

        private final Mono<Void> end;
        private volatile long floor = QueueFloors.NONE;

        Promotion(String queue) {
            Mono<Long> batch = dialect.promote(writes, () -> {
                waiting.remove(queue, this);
                floor = floors.of(QUEUE + queue);
                return new JobDialect.Promotion(scope.stored(QUEUE + queue), floor, scope.stored(queue));
            });
            this.end = batch.doOnTerminate(() -> floors.lower(queue, floor))
                    .repeat()
                    .takeUntil(moved -> moved < BATCH)
                    .then()
                    .doOnError(error -> LOG.warn(
                            "Committed tasks with a key have to wait for the database: {}", ErrorMessages.of(error)))
                    .onErrorComplete()
                    .doOnTerminate(() -> {
                        waiting.remove(queue, this);
                        running.remove(this);
                    })
                    .cache();
        }
    }

    /** @param queues those that have jobs */
    void recover(List<String> queues) {
        for (String queue : queues) {
            if (queue.startsWith(QUEUE) && recovering.add(queue)) {
                promote(queue.substring(QUEUE.length()), () -> recovering.remove(queue));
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
