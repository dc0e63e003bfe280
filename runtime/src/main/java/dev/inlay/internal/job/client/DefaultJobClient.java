package dev.inlay.internal.job.client;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.codec.TypedValue;
import dev.inlay.error.JobError;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.OwnKeys;
import dev.inlay.internal.job.run.TaskListener;
import dev.inlay.internal.job.run.TaskRecorder;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.CallerErrors;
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
import dev.inlay.scheduler.JobSchedulerException;
import java.util.Iterator;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * {@link JobClient} that converts values to JSON.
 *
 * @param handlers the handlers in this process
 */
record DefaultJobClient(
        RawJobClient jobs, JobScheduler scheduler, JobRegistry handlers, Contracts contracts, JsonCodec json)
        implements JobClient {

    /** Enough to fill the batches of a store. */
    private static final int PARALLEL_TASKS = 512;

    @Override
    public Mono<Void> schedule(String name, JobOptions options, @Nullable Object data) {
        return Mono.deferContextual(caller -> schedule(name, () -> job(name, options, data, dataType(caller)), true));
    }

    @Override
    public Mono<Boolean> scheduleIfAbsent(String name, JobOptions options, @Nullable Object data) {
        return Mono.deferContextual(caller -> scheduleIfAbsent(name, () -> job(name, options, data, dataType(caller))));
    }

    Mono<Boolean> scheduleIfAbsent(String name, Supplier<JobSpec> job) {
        return schedule(name, job, false)
                .thenReturn(true)
                .onErrorResume(JobException::isDuplicate, present -> Mono.just(false));
    }

    Mono<Void> schedule(String name, Supplier<JobSpec> job, boolean overwrite) {
        return Mono.defer(() -> jobs.schedule(job.get(), overwrite))
                .onErrorMap(error -> explain("schedule", name, error));
    }

    @Override
    public <T> Mono<String> enqueue(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return submit(type, call, options).map(TaskReceipt::name);
    }

    @Override
    public <T> Mono<TaskReceipt> submit(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return handlers.tasks().recording(type, caller -> store(task(type, call, options, envelope(caller), caller)));
    }

    @Override
    public <T, E> Mono<Void> enqueueAll(
            Class<T> type, Iterable<E> items, TaskCall.ForEach<T, E> call, Function<E, TaskOptions> options) {
        return handlers.tasks().recording(type, caller -> storeAll(tasks(type, items, call, options, caller)));
    }

    Mono<Void> storeAll(TaskChunks tasks) {
        return Flux.fromIterable(tasks.readByName())
                .flatMap(
                        duplicates -> duplicates.size() == 1
                                ? store(duplicates.get(0))
                                : Flux.fromIterable(duplicates).concatMap(this::store),
                        PARALLEL_TASKS)
                .then();
    }

    <T, E> TaskChunks tasks(
            Class<T> type,
            Iterable<E> items,
            TaskCall.ForEach<T, E> call,
            Function<E, TaskOptions> options,
            ContextView caller) {
        handlers.tasks().checkCall(type, call.getClass());
        TaskEnvelope envelope = envelope(caller);
        Iterator<E> rest = items.iterator();
        return new TaskChunks(rest::hasNext, () -> {
            E item = rest.next();
            return task(type, bean -> call.call(bean, item), options.apply(item), envelope, caller);
        });
    }

    <T> JobSpec task(Class<T> type, TaskCall<T> call, TaskOptions options, TaskEnvelope ofCaller, ContextView caller) {
        TaskRecorder.Recorded recorded = handlers.tasks().record(type, call);
        JobDefinition method = recorded.method();
        String name = TaskLabels.nameOf(method.name(), options);
        TaskEnvelope withKeys = new TaskKeys(caller).addTo(ofCaller, method, name, options);
        JobSpec task = jobOf(
                name,
                options.schedule().withFailurePolicy(method.policy().fallback()),
                new JobData(
                        EnvelopeCodec.encode(TaskLabels.addTo(withKeys, name, options, handlers)
                                .withStamp(handlers.tasks().stampOf(method))),
                        recorded.arguments()));
        TaskListener listener = handlers.tasks().listener();
        if (listener != null) {
            listener.called(task, recorded, options);
        }
        return task;
    }

    Mono<TaskReceipt> store(JobSpec task) {
        String name = task.key().name();
        Mono<TaskReceipt> write = Mono.defer(() -> writer().store(task))
                .map(outcome -> new TaskReceipt(name, outcome, false))
                .onErrorMap(error -> explain("enqueue", name, error));
        return TaskNames.hasKey(name)
                ? Mono.deferContextual(caller -> OwnKeys.holdBack(task, caller, write)
                        ? Mono.just(new TaskReceipt(name, TaskReceipt.Outcome.FOLLOWS, false))
                        : write)
                : write;
    }

    TaskWriter writer() {
        return new TaskWriter(jobs, scheduler, handlers);
    }

    String dataType(ContextView caller) {
        return EnvelopeCodec.encode(envelope(caller));
    }

    TaskEnvelope envelope(ContextView caller) {
        return TaskEnvelope.ofContext(handlers.captureContext(caller));
    }

    JobSpec job(String name, JobOptions options, @Nullable Object data, String dataType) {
        return jobOf(name, options, new JobData(dataType, data == null ? new byte[0] : TypedValue.encode(data, json)));
    }

    private static JobSpec jobOf(String name, JobOptions options, JobData data) {
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, name),
                options.schedule(),
                options.dueTime(),
                options.ttl(),
                options.repeats(),
                data,
                options.failurePolicy());
    }

    @Override
    public Mono<ScheduledJob> get(String name) {
        return scheduler
                .get(new JobKey(JobTarget.APPLICATION, name))
                .onErrorMap(
                        JobSchedulerException.class,
                        error -> explain("read", name, JobException.of(JobError.GET, error)))
                .map(this::scheduled);
    }

    private ScheduledJob scheduled(JobSpec job) {
        JobOptions options =
                new JobOptions(job.schedule(), job.dueTime(), job.ttl(), job.repeats(), job.failurePolicy());
        return new ScheduledJob(job.key().name(), options, JobMessages.body(job.data()), json);
    }

    @Override
    public Flux<ScheduledJob> list() {
        return jobs.list()
                .onErrorMap(error -> CallerErrors.explain(error, "list the jobs"))
                .filter(job -> !ReservedJobs.contains(job.key().name())
                        && TaskNames.methodOf(job.key().name()) == null)
                .map(this::scheduled);
    }

    @Override
    public Mono<Void> delete(String name) {
        return jobs.delete(name).onErrorMap(error -> explain("delete", name, error));
    }

    @Override
    public Mono<Void> deleteAll(String namePrefix) {
        return jobs.deleteAll(namePrefix).onErrorMap(error -> explain("delete", namePrefix + "*", error));
    }

    private JobOperations operations() {
        return new JobOperations(handlers);
    }

    @Override
    public Mono<Void> pause(String name) {
        return operations().pause(name);
    }

    @Override
    public Mono<Void> resume(String name) {
        return operations().resume(name);
    }

    @Override
    public Flux<String> paused() {
        return operations().paused();
    }

    @Override
    public Mono<Boolean> runNow(String name) {
        return operations().runNow(name);
    }

    @Override
    public Mono<Boolean> cancel(String name) {
        return operations().cancel(name);
    }

    @Override
    public Mono<JobStatus> status(String name) {
        return operations().status(name);
    }

    @Override
    public Flux<JobMethodStatus> methods() {
        return operations().methods();
    }

    @Override
    public Flux<JobRun> runs(String name, int limit) {
        return operations().runs(name, limit);
    }

    @Override
    public Flux<JobRun> failedRuns(String name, int limit) {
        return operations().failedRuns(name, limit);
    }

    @Override
    public Mono<TaskPage> search(TaskQuery query) {
        return new TaskSearches(handlers, contracts).search(query);
    }

    @Override
    public Mono<TaskCount> count(TaskQuery query) {
        return new TaskSearches(handlers, contracts).count(query);
    }

    static Throwable explain(String verb, String name, Throwable error) {
        return CallerErrors.explain(error, verb + " the job '" + name + "'");
    }

    @Override
    public <T> void handle(String name, TypeRef<T> type, Function<@Nullable T, ? extends Publisher<?>> handler) {
        handlers.put(name, decoding(type, (any, data) -> handler.apply(data)));
    }

    @Override
    public <T> void handleAll(
            String namePrefix, TypeRef<T> type, BiFunction<String, @Nullable T, ? extends Publisher<?>> handler) {
        handlers.putForPrefix(namePrefix, decoding(type, handler));
    }

    private <T> JobHandler decoding(TypeRef<T> type, BiFunction<String, @Nullable T, ? extends Publisher<?>> handler) {
        return due -> Mono.defer(() -> {
            byte[] data = JobMessages.body(due.data());
            @Nullable T value = data.length == 0 ? null : json.decode(data, type.type());
            return Flux.from(handler.apply(due.key().name(), value)).then();
        });
    }

    @Override
    public BlockingJobClient blocking() {
        return new DefaultBlockingJobClient(this);
    }
}
