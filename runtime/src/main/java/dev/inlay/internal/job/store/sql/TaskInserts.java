package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.job.OnDuplicate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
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

        private OnDuplicate choice() {
            return EnvelopeCodec.decodeBeginning(data.getTypeUrl()).onDuplicate();
        }

        private Destination destination() {
            String queue = queueOf(first);
            if (!TaskNames.hasKey(first.name())) {
                return new Destination(queue, null);
            }
            OnDuplicate choice = choice();
            boolean isPlain = choice == OnDuplicate.DROP && !queue.startsWith(QueueNames.PARKED_FOR_KEY);
            return new Destination(queue, isPlain ? StagedTasks.QUEUE + queue : StagedChoices.queueOf(choice));
        }
    }

    /** @param staged the queue until after the commit; null if that is the final one */
    private record Destination(String queue, @Nullable String staged) {

        /** Stands for those of all concurrency keys of the method. */
        Destination forAnyKey() {
            return queue.startsWith(QueueNames.PARKED_FOR_KEY)
                    ? new Destination(
                            QueueNames.parked(
                                    QueueNames.targetOf(queue).asMethod().withAnyKey()),
                            staged)
                    : this;
        }
    }

    /** The first queue of a task that has the target of its application. */
    static String queueOf(Trigger first) {
        if (first.progress().due().isAfter(first.progress().created())) {
            return QueueNames.SCHEDULED;
        }
        QueueTarget method = first.application().taskMethod(Objects.requireNonNull(TaskNames.methodOf(first.name())));
        return QueueNames.parked(first.withTarget(method).queueTarget());
    }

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
    public Mono<Runnable> insert(TaskTable.Caller caller, List<NewTask> all, BiConsumer<String, Instant> wake) {
        List<NewTask> tasks = withoutDuplicates(all);
        return access.nameFor(caller)
                .flatMap(table -> {
                    JobUpdate insert = dialect.insertTasks(
                            table, tasks.stream().map(this::row).toList());
                    return caller.statements()
                            .update(insert.sql(), insert.parameters().get());
                })
                .map(inserted -> afterCommit(tasks, wake));
    }

    /**
     * Decides among the tasks of one statement, in their order. After the commit, that order is lost: their times of creation can be equal, and
     * their staged queues are promoted apart.
     */
    private static List<NewTask> withoutDuplicates(List<NewTask> tasks) {
        if (tasks.size() == 1
                || tasks.stream()
                        .noneMatch(task -> TaskNames.hasKey(task.first().name()))) {
            return tasks;
        }
        Map<String, List<NewTask>> byKey = new LinkedHashMap<>();
        for (NewTask task : tasks) {
            List<NewTask> kept = byKey.computeIfAbsent(task.first().key(), absent -> new ArrayList<>(1));
            if (task.choice() == OnDuplicate.REPLACE) {
                kept.clear();
            }
            // If a running task makes the earlier one a duplicate, this one has to follow that run.
            boolean mayFollow = task.choice() == OnDuplicate.RUN_AGAIN
                    && kept.stream().allMatch(earlier -> earlier.choice() == OnDuplicate.DROP);
            if (kept.isEmpty() || mayFollow) {
                kept.add(task);
            }
        }
        return byKey.values().stream().flatMap(List::stream).toList();
    }

    /** Looks up the table before the first transaction needs it. */
    public Mono<Void> prepare() {
        return access.prepare();
    }

    private Object[] row(NewTask task) {
        Trigger first = task.first();
        Destination to = task.destination();
        String stagedQueue = to.staged();
        long due = Micros.of(first.progress().due());
        long created = Micros.of(first.progress().created());
        dialect.checkKey(scope.stored(first.key()));
        return new Object[] {
            scope.stored(stagedQueue != null ? StagedTasks.keyOf(first) : first.key()),
            first.generation(),
            scope.stored(stagedQueue != null ? stagedQueue : to.queue()),
            stagedQueue != null ? created : due,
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
                task.destination().forAnyKey(),
                task.first().progress().due(),
                (one, other) -> one.isBefore(other) ? one : other));
        long created = tasks.stream()
                .mapToLong(task -> Micros.of(task.first().progress().created()))
                .min()
                .orElse(QueueFloors.NONE);
        BiConsumer<String, Instant> announce = (queue, due) -> {
            floors.lower(queue, Micros.of(due));
            wake.accept(queue, due);
        };
        return () -> earliest.forEach((to, due) -> {
            String stagedQueue = to.staged();
            if (stagedQueue == null) {
                announce.accept(to.queue(), due);
            } else {
                floors.lower(stagedQueue, created);
                staged.promote(stagedQueue, created, announce)
                        .doOnTerminate(() -> announce.accept(to.queue(), due))
                        .subscribe();
            }
        });
    }
}
