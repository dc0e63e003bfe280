package dev.inlay.job.internal.sql;

import com.google.protobuf.Any;
import dev.inlay.job.internal.TaskTable;
import dev.inlay.job.internal.store.QueueNames;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Micros;
import dev.inlay.job.internal.trigger.TaskNames;
import dev.inlay.job.internal.trigger.Trigger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import reactor.core.publisher.Mono;

/** Inserts tasks into the table of jobs, with one statement in a transaction of the application. Thread-safe. */
public final class TaskInserts {

    private final JobScope scope;
    private final JobDialect dialect;
    private final TableAccess access;
    private final StagedTasks staged;
    private final QueueFloors floors;

    /** A task with its data. */
    public record NewTask(Trigger first, Any data) {

        private Destination destination() {
            String name = first.job().getName();
            String queue = first.progress().due().isAfter(first.progress().created())
                    ? QueueNames.SCHEDULED
                    : QueueNames.parked(
                            JobKeys.methodTarget(first.target(), Objects.requireNonNull(TaskNames.methodOf(name))));
            return new Destination(queue, TaskNames.hasKey(name));
        }
    }

    private record Destination(String queue, boolean isStaged) {}

    TaskInserts(JobScope scope, TableAccess access, StagedTasks staged, QueueFloors floors) {
        this.scope = scope;
        this.dialect = scope.dialect();
        this.access = access;
        this.staged = staged;
        this.floors = floors;
    }

    /**
     * See {@link TaskTable#insert}.
     *
     * @param wake after the commit, gets each queue that has grown, with the earliest of the new due times
     */
    public Mono<Runnable> insert(TaskTable.Caller caller, List<NewTask> tasks, BiConsumer<String, Instant> wake) {
        return access.nameFor(caller)
                .flatMap(table -> {
                    Update insert = dialect.insertTasks(
                            table, tasks.stream().map(this::row).toList());
                    return caller.statements()
                            .update(insert.sql(), insert.parameters().get());
                })
                .map(inserted -> afterCommit(tasks, wake));
    }

    /** Looks up the table before the first transaction needs it. */
    public Mono<Void> prepare() {
        return access.prepare();
    }

    private Object[] row(NewTask task) {
        Trigger first = task.first();
        Destination to = task.destination();
        long due = Micros.of(first.progress().due());
        long created = Micros.of(first.progress().created());
        dialect.checkKey(scope.stored(first.key()));
        return new Object[] {
            scope.stored(to.isStaged() ? StagedTasks.keyOf(first) : first.key()),
            first.generation(),
            scope.stored(to.isStaged() ? StagedTasks.QUEUE + to.queue() : to.queue()),
            to.isStaged() ? created : due,
            due,
            created,
            first.job().toByteArray(),
            task.data().toByteArray()
        };
    }

    /** The result does not refer to the tasks, so a transaction of any size needs little memory. */
    private Runnable afterCommit(List<NewTask> tasks, BiConsumer<String, Instant> wake) {
        Map<Destination, Instant> earliest = new LinkedHashMap<>();
        tasks.forEach(task -> earliest.merge(
                task.destination(), task.first().progress().due(), (one, other) -> one.isBefore(other) ? one : other));
        long created = tasks.stream()
                .mapToLong(task -> Micros.of(task.first().progress().created()))
                .min()
                .orElse(QueueFloors.NONE);
        return () -> earliest.forEach((to, due) -> {
            Runnable announce = () -> {
                floors.lower(to.queue(), Micros.of(due));
                wake.accept(to.queue(), due);
            };
            if (to.isStaged()) {
                floors.lower(StagedTasks.QUEUE + to.queue(), created);
                staged.promote(to.queue(), announce);
            } else {
                announce.run();
            }
        });
    }
}
