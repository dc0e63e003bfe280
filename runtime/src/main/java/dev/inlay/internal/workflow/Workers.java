package dev.inlay.internal.workflow;

import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.call.CrashLoopException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Gives work to the embedded worker if that knows its name, and otherwise to the workers of Dapr's SDKs. Thread-safe. */
final class Workers implements Worker {

    private final WorkerStreams streams;
    private volatile @Nullable EmbeddedWorker embedded;
    private volatile @Nullable CrashGuard stepGuard;

    Workers(WorkerStreams streams) {
        this.streams = streams;
    }

    WorkerStreams streams() {
        return streams;
    }

    void embed(EmbeddedWorker worker) {
        embedded = worker;
        worker.open();
    }

    void guardSteps(CrashGuard guard) {
        stepGuard = guard;
    }

    boolean embedsWorkflow(String name) {
        EmbeddedWorker own = embedded;
        return own != null && own.hasWorkflow(name);
    }

    boolean embedsActivity(String name) {
        EmbeddedWorker own = embedded;
        return own != null && own.hasActivity(name);
    }

    int count() {
        return streams.count() + (embedded == null ? 0 : 1);
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        String name = workflowTask.run().name();
        Mono<WorkflowResponse> step = endingCount(
                () -> keyOf(workflowTask),
                () -> choose(own -> own.hasWorkflow(name), "@Workflow class with the name '" + name + "'")
                        .run(workflowTask));
        CrashGuard guard = stepGuard;
        // A step that crashes before its events are in the inbox leaves no sign that the next one repeats it.
        return guard == null || !embedsWorkflow(name)
                ? step
                : guard.runIfCrashing(name, () -> keyOf(workflowTask), step)
                        .onErrorMap(CrashLoopException.class, refused -> CrashCount.exception(refused.crashes(), name));
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        String name = activity.task().getTaskScheduled().getName();
        return endingCount(
                () -> keyOf(activity),
                () -> choose(own -> own.hasActivity(name), "@Activities bean with the activity '" + name + "'")
                        .run(activity));
    }

    /** What only another instance or a worker that is away knows, as during a rolling deployment, waits instead of failing. */
    private Worker choose(Predicate<EmbeddedWorker> knows, String missing) {
        EmbeddedWorker own = embedded;
        if (own != null && knows.test(own)) {
            return own;
        } else if (own == null || streams.count() > 0) {
            return streams;
        }
        throw new CannotRunException(
                StuckReason.UNKNOWN_NAME,
                "this instance has no " + missing
                        + ", and no worker of an SDK (cure: deploy one, or terminate the workflow)");
    }

    /** For a step whose events an earlier activation has left in the inbox. Fails during a quarantine; {@link WorkerCrashTracker} has that of the streams. */
    Mono<Void> beforeRepeating(WorkflowTask workflowTask) {
        WorkflowGeneration run = workflowTask.run();
        EmbeddedWorker own = embedded;
        return own == null || !own.hasWorkflow(run.name())
                ? Mono.empty()
                : repeat(own, run.name(), keyOf(workflowTask));
    }

    /** The same for an activity that may have begun before. */
    Mono<Void> beforeRepeating(ActivityInvocation activity) {
        TaskScheduledEvent task = activity.task().getTaskScheduled();
        EmbeddedWorker own = embedded;
        return own == null || !own.hasActivity(task.getName())
                ? Mono.empty()
                : repeat(own, task.getName(), keyOf(activity));
    }

    private static Mono<Void> repeat(EmbeddedWorker own, String name, String key) {
        return own.crashes()
                .check(key, name)
                .flatMap(crashes -> own.crashes().begin(key, crashes))
                .onErrorMap(CrashLoopException.class, refused -> CrashCount.exception(refused.crashes(), name));
    }

    /** Work that has ended has not crashed, even if a shutdown or a stall makes it run again. */
    private <T> Mono<T> endingCount(Supplier<String> key, Supplier<Mono<T>> work) {
        EmbeddedWorker own = embedded;
        return Mono.defer(() -> own == null || !own.crashes().hasOpen()
                ? work.get()
                : work.get().doFinally(signal -> own.crashes().end(key.get()).subscribe()));
    }

    private static String keyOf(WorkflowTask step) {
        return CrashCounter.key(step.run().executionId() + "/" + step.past().size());
    }

    private static String keyOf(ActivityInvocation activity) {
        return CrashCounter.key(
                activity.instanceId() + "/" + activity.task().getTaskScheduled().getTaskExecutionId() + "/"
                        + activity.task().getEventId());
    }

    void evict(String instanceId) {
        EmbeddedWorker own = embedded;
        if (own != null) {
            own.evict(instanceId);
        }
    }

    void close() {
        streams.close();
        EmbeddedWorker own = embedded;
        if (own != null) {
            own.close();
        }
    }
}
