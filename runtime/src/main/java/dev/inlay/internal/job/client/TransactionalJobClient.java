package dev.inlay.internal.job.client;

import dev.inlay.codec.TypeRef;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.job.client.JobChange.Operation;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.SchedulerSupport;
import dev.inlay.internal.job.run.TaskListener;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobException;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.ScheduledJob;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskReceipt;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.sql.Connection;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * See {@link dev.inlay.internal.job.client.JobChanges#client}. It checks a change as a scheduler will, because the caller cannot be told
 * after the commit.
 *
 * @param ofTurn takes the tasks of a caller that is in an actor and in no transaction; otherwise empty
 */
record TransactionalJobClient(
        DefaultJobClient immediate,
        JobOutbox outbox,
        TaskSink.Source transactions,
        Mono<TaskSink> ofTurn,
        TimeSource time)
        implements JobClient {

    /** Every outbox and scheduler takes this much. */
    private static final int MAX_DATA = 512 * 1024;

    @Override
    public Mono<Void> schedule(String name, JobOptions options, @Nullable Object data) {
        return Mono.deferContextual(caller -> {
            Supplier<JobSpec> job = job(name, options, data, caller);
            return offer(Operation.SCHEDULE, name, () -> scheduling(Operation.SCHEDULE, job.get()))
                    .flatMap(isStored -> isStored ? Mono.empty() : immediate.schedule(name, job, true));
        });
    }

    /** Captures the context at once, because a lookup in the outbox continues on another thread. */
    private Supplier<JobSpec> job(String name, JobOptions options, @Nullable Object data, ContextView caller) {
        String dataType = immediate.dataType(caller);
        return () -> immediate.job(name, options, data, dataType);
    }

    @Override
    public Mono<Boolean> scheduleIfAbsent(String name, JobOptions options, @Nullable Object data) {
        return Mono.deferContextual(caller -> {
            Operation operation = Operation.SCHEDULE_IF_ABSENT;
            Supplier<JobSpec> job = job(name, options, data, caller);
            Mono<Boolean> isAbsent = Mono.defer(() -> get(name))
                    .hasElement()
                    .map(exists -> !exists)
                    .cache();
            return outbox.offer(JobChange.topic(operation, name), () -> scheduling(operation, job.get()), isAbsent)
                    .flatMap(isStored -> isStored ? isAbsent : immediate.scheduleIfAbsent(name, job));
        });
    }

    @Override
    public Mono<Void> delete(String name) {
        if (isOfTasks(name)) {
            return deleteTasks(immediate.delete(name));
        }
        return offer(Operation.DELETE, name, () -> deleting(Operation.DELETE, name))
                .flatMap(isStored -> isStored ? Mono.empty() : immediate.delete(name));
    }

    @Override
    public Mono<Void> deleteAll(String namePrefix) {
        if (isOfTasks(namePrefix)) {
            return deleteTasks(immediate.deleteAll(namePrefix));
        }
        return offer(Operation.DELETE_ALL, namePrefix, () -> deleting(Operation.DELETE_ALL, namePrefix))
                .flatMap(isStored -> isStored ? Mono.empty() : immediate.deleteAll(namePrefix));
    }

    @Override
    public <T> Mono<String> enqueue(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return immediate.handlers().tasks().recording(type, caller -> {
            JobSpec task = immediate.task(type, call, options, immediate.envelope(caller), caller);
            return inTransaction(
                            sink -> add(sink, List.of(task)),
                            () -> immediate.store(task).then())
                    .thenReturn(task.key().name());
        });
    }

    @Override
    public <T> Mono<TaskReceipt> submit(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return immediate.handlers().tasks().recording(type, caller -> {
            JobSpec task = immediate.task(type, call, options, immediate.envelope(caller), caller);
            return inTransaction(sink -> submit(sink, task), () -> immediate.store(task));
        });
    }

    /** The read comes first, because a connection without a transaction commits at once. */
    private Mono<TaskReceipt> submit(TaskSink sink, JobSpec task) {
        String name = task.key().name();
        boolean hasKey = TaskNames.hasKey(name);
        Mono<TaskReceipt.Outcome> outcome = hasKey
                ? awaitIn(sink, task, immediate.writer().predict(task))
                : Mono.just(TaskReceipt.Outcome.ENQUEUED);
        return checkSupport(sink, List.of(task))
                .then(outcome)
                .flatMap(expected -> insert(sink, List.of(task)).thenReturn(new TaskReceipt(name, expected, hasKey)));
    }

    private static <T> Mono<T> awaitIn(TaskSink sink, JobSpec task, Mono<T> read) {
        return sink.await(read.onErrorMap(
                error -> DefaultJobClient.explain("enqueue", task.key().name(), error)));
    }

    @Override
    public <T, E> Mono<Void> enqueueAll(
            Class<T> type, Iterable<E> items, TaskCall.ForEach<T, E> call, Function<E, TaskOptions> options) {
        return immediate.handlers().tasks().recording(type, caller -> {
            TaskChunks tasks = immediate.tasks(type, items, call, options, caller);
            return inTransaction(
                    sink -> (sink.staysOnThread() ? tasks.readOnDemand() : tasks.readAtOnce())
                            .concatMap(chunk -> add(sink, chunk), 0)
                            .then(),
                    () -> immediate.storeAll(tasks));
        });
    }

    private static boolean isOfTasks(@Nullable String name) {
        return name != null && name.startsWith(TaskNames.PREFIX);
    }

    /** Not through the outbox, where the deletion would be overtaken by later tasks, and then remove them. */
    private Mono<Void> deleteTasks(Mono<Void> deletion) {
        return transactions
                .current()
                .switchIfEmpty(ofTurn)
                .flatMap(
                        sink -> Mono.error(
                                new IllegalStateException(
                                        "the deletion of background tasks cannot be part of a transaction or of the call of an actor (cure: call cancel or immediately().delete, which a rollback does not take back; or use a named job)")))
                .then(deletion);
    }

    private <T> Mono<T> inTransaction(Function<TaskSink, Mono<T>> work, Supplier<Mono<T>> otherwise) {
        return transactions
                .current()
                .switchIfEmpty(ofTurn)
                .map(work)
                .defaultIfEmpty(Mono.defer(otherwise))
                .flatMap(chosen -> chosen);
    }

    private Mono<Void> add(TaskSink sink, List<JobSpec> tasks) {
        return checkSupport(sink, tasks).then(Mono.defer(() -> insert(sink, tasks)));
    }

    private Mono<Void> checkSupport(TaskSink sink, List<JobSpec> tasks) {
        SchedulerSupport support = immediate.handlers().tasks().support();
        return tasks.stream()
                .filter(support::isInDoubtFor)
                .findFirst()
                .map(task -> awaitIn(sink, task, TaskWriter.explained(support.checkInTransaction(task))))
                .orElse(Mono.empty());
    }

    /** Checks the tasks on each of their ways, so that an application behaves alike with every scheduler. */
    private Mono<Void> insert(TaskSink sink, List<JobSpec> tasks) {
        List<JobChange> changes = tasks.stream()
                .map(task -> checked(Operation.ofTask(task), task))
                .toList();
        Mono<Void> added = sink.add(
                tasks,
                () -> IntStream.range(0, tasks.size())
                        .mapToObj(i ->
                                changes.get(i).toTaskEvent(tasks.get(i).data().type()))
                        .toList());
        TaskListener listener = immediate.handlers().tasks().listener();
        return listener == null ? added : added.doOnSuccess(done -> listener.joined(tasks));
    }

    private Mono<Boolean> offer(Operation operation, String name, Supplier<PublishRequest> change) {
        return Mono.defer(() -> outbox.offer(JobChange.topic(operation, name), change));
    }

    private PublishRequest scheduling(Operation operation, JobSpec job) {
        return checked(operation, job).toEvent(job.data().type());
    }

    private JobChange checked(Operation operation, JobSpec job) {
        String name = job.key().name();
        try {
            immediate.scheduler().checkStore();
            JobNames.check(job.key());
            TriggerTimes.checkLimits(job);
            int size = job.data().value().length;
            if (size > MAX_DATA) {
                throw new IllegalArgumentException("the data of the job '" + name + "' have " + size
                        + " bytes (expected: at most " + MAX_DATA + " in a transaction)");
            }
            TriggerTimes times = TriggerTimes.of(
                    job.schedule(), job.dueTime(), job.ttl(), job.repeats(), time.now(), ZoneOffset.UTC);
            // A delay counts from the call, however long the change waits.
            boolean hasDueTime = job.dueTime() != null && !job.dueTime().isEmpty();
            return JobChange.scheduling(operation, job, hasDueTime ? times.first() : null);
        } catch (IllegalArgumentException e) {
            throw invalid(JobError.SCHEDULE, "schedule the job '" + name + "'", e);
        } catch (JobSchedulerException e) {
            throw CallerErrors.explain(JobException.of(JobError.SCHEDULE, e), "schedule the job '" + name + "'");
        }
    }

    private static PublishRequest deleting(Operation operation, String name) {
        try {
            // A prefix must be the beginning of a valid name, and may be empty.
            JobNames.check(new JobKey(JobTarget.APPLICATION, operation == Operation.DELETE ? name : name + "*"));
        } catch (IllegalArgumentException e) {
            throw invalid(JobError.DELETE, "delete the job '" + name + "'", e);
        }
        return JobChange.deleting(operation, name).toEvent("");
    }

    private static InlayException invalid(JobError code, String attempt, IllegalArgumentException reason) {
        JobSchedulerException rejection = new JobSchedulerException(Reason.INVALID, ErrorMessages.of(reason), reason);
        return CallerErrors.explain(JobException.of(code, rejection), attempt);
    }

    @Override
    public Mono<ScheduledJob> get(String name) {
        return keepTransaction(immediate.get(name));
    }

    private <T> Mono<T> keepTransaction(Mono<T> call) {
        return outbox.keepTransaction(call.flux()).singleOrEmpty();
    }

    @Override
    public Mono<Void> pause(String name) {
        return keepTransaction(immediate.pause(name));
    }

    @Override
    public Mono<Void> resume(String name) {
        return keepTransaction(immediate.resume(name));
    }

    @Override
    public Flux<String> paused() {
        return outbox.keepTransaction(immediate.paused());
    }

    @Override
    public Mono<Boolean> runNow(String name) {
        return keepTransaction(immediate.runNow(name));
    }

    @Override
    public Mono<Boolean> cancel(String name) {
        return keepTransaction(immediate.cancel(name));
    }

    @Override
    public Mono<JobStatus> status(String name) {
        return keepTransaction(immediate.status(name));
    }

    @Override
    public Flux<JobMethodStatus> methods() {
        return outbox.keepTransaction(immediate.methods());
    }

    @Override
    public Flux<JobRun> runs(String name, int limit) {
        return outbox.keepTransaction(immediate.runs(name, limit));
    }

    @Override
    public Flux<JobRun> failedRuns(String name, int limit) {
        return outbox.keepTransaction(immediate.failedRuns(name, limit));
    }

    @Override
    public Mono<TaskPage> search(TaskQuery query) {
        return keepTransaction(immediate.search(query));
    }

    @Override
    public Mono<TaskCount> count(TaskQuery query) {
        return keepTransaction(immediate.count(query));
    }

    @Override
    public Flux<ScheduledJob> list() {
        return outbox.keepTransaction(immediate.list());
    }

    @Override
    public <T> void handle(String name, TypeRef<T> type, Function<@Nullable T, ? extends Publisher<?>> handler) {
        immediate.handle(name, type, handler);
    }

    @Override
    public <T> void handleAll(
            String namePrefix, TypeRef<T> type, BiFunction<String, @Nullable T, ? extends Publisher<?>> handler) {
        immediate.handleAll(namePrefix, type, handler);
    }

    @Override
    public JobClient withConnection(Connection connection) {
        return transactions.clientWith(connection);
    }

    @Override
    public JobClient immediately() {
        return immediate;
    }

    @Override
    public BlockingJobClient blocking() {
        return new DefaultBlockingJobClient(this);
    }
}
