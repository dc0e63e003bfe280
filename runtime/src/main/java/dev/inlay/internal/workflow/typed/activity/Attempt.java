package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.RunStop;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.StopCause;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.time.Handoff;
import dev.inlay.internal.workflow.ActivityInvocation;
import dev.inlay.internal.workflow.StopSignal;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.executor.OpenCall;
import dev.inlay.protocol.internal.workflow.AttemptTimeouts;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.ActivityContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** One attempt of an activity in this instance, with its timeouts and heartbeats. Thread-safe. */
public final class Attempt implements ActivityContext {

    private static final ScopedValue<Attempt> CURRENT = ScopedValue.newInstance();

    private static final String OVER = "the attempt is over, because of a cancellation, a timeout or a shutdown";

    /** Code that reacts to an interrupt has ended by then. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(1);

    private final ActivityInvocation activity;
    private final ActivityMethod method;
    private final SupervisedRun run;
    private final StopPolicy policy;
    private final @Nullable AttemptProgress progress;
    private final JsonCodec codec;
    private final TimeSource time;
    private volatile @Nullable AdmittedCall admittedCall;
    private volatile long heartbeatNanos;
    private volatile long retryAfterMillis;
    private volatile boolean hasInvoked;

    Attempt(
            ActivityInvocation activity,
            ActivityMethod method,
            SupervisedRun run,
            StopPolicy policy,
            SideStore store,
            JsonCodec codec,
            TimeSource time) {
        this.activity = activity;
        this.method = method;
        this.run = run;
        this.policy = policy;
        this.codec = codec;
        this.time = time;
        this.progress = heartbeatTimeout() == null ? null : new AttemptProgress(store, idempotencyKey(), time);
    }

    /** See {@link ActivityContext#current}. */
    public static Attempt current() {
        return CURRENT.orElseThrow(
                () -> new IllegalStateException(
                        "this thread is not in an activity (expected: a method of an @Activities bean that a workflow has called; a reactive one asks before it returns)"));
    }

    /** Calls the method of the activity. */
    @Nullable Object invoke(Object bean, @Nullable Object[] arguments) throws Exception {
        hasInvoked = true;
        return ScopedValue.where(CURRENT, this).call(() -> method.signature().invoke(bean, arguments));
    }

    /** Otherwise a result is the one that an earlier attempt has committed. */
    boolean hasInvoked() {
        return hasInvoked;
    }

    /** Whether its workflow has stopped it so that the method will not begin. */
    boolean willBeSkipped() {
        StopSignal signal = stopSignal();
        return signal != null && signal.reason() != StopReason.STOP_REASON_NONE;
    }

    boolean isOver() {
        return run.stopOrder() != null;
    }

    boolean isStoppedBy(StopCause cause) {
        RunStop stop = run.stopOrder();
        return stop != null && stop.cause() == cause;
    }

    static CancellationException over() {
        return new CancellationException(OVER);
    }

    /** That of the workflow. */
    public String storedContext() {
        return activity.task().getTaskScheduled().getInlayContext();
    }

    SupervisedRun run() {
        return run;
    }

    private static @Nullable Duration orElse(long millisOfCall, @Nullable Duration ofMethod) {
        return millisOfCall > 0 ? Duration.ofMillis(millisOfCall) : ofMethod;
    }

    private AttemptTimeouts timeoutsOfCall() {
        return activity.task().getTaskScheduled().getInlayTimeouts();
    }

    @Nullable Duration timeout() {
        return orElse(timeoutsOfCall().getTimeoutMillis(), method.timeout());
    }

    private @Nullable Duration heartbeatTimeout() {
        return orElse(timeoutsOfCall().getHeartbeatMillis(), method.heartbeatTimeout());
    }

    /** Gives the call of the run its progress, its timeouts, and the stops that come from its workflow. */
    Mono<String> supervise(RunSupervisor supervisor, Mono<String> call) {
        Mono<String> supervised = Mono.deferContextual(subscriber -> {
                    admittedCall = AdmittedCall.of(subscriber);
                    followWorkflow();
                    Duration silence = heartbeatTimeout();
                    if (silence != null) {
                        heartbeatNanos = nanoTime();
                        RunSupervisor.stopOn(run, awaitSilence(supervisor, silence));
                    }
                    return supervisor.supervise(run, new RunSupervisor.Limits(timeout(), policy.timeout()), call);
                })
                .onErrorResume(failure -> isOver(), this::afterStop);
        return progress == null ? supervised : progress.around(supervised);
    }

    /** Inlay's own activities also run after the end of their workflow, as to leave a queue. */
    private @Nullable StopSignal stopSignal() {
        return method.name().startsWith(WorkflowClass.RESERVED_PREFIX) ? null : activity.stop();
    }

    private void followWorkflow() {
        StopSignal signal = stopSignal();
        if (signal != null) {
            signal.listen(() -> follow(signal.reason()));
            follow(signal.reason());
        }
    }

    private void follow(StopReason reason) {
        if (reason != StopReason.STOP_REASON_NONE && !run.skip(RunStop.cancellation(OpenCall.SKIPPED))) {
            run.stop(RunStop.cancellation(OVER));
        }
    }

    private Mono<String> afterStop(Throwable failure) {
        if (isStoppedBy(StopCause.TIMEOUT)) {
            run.onEnd(
                    Mono.delay(REACTION_TIME, time.scheduler()).subscribe(late -> policy.outlivesTimeout(activity))
                            ::dispose);
        }
        // The thread may be the one that has stopped the run, which belongs to the workflow.
        return Handoff.leaveThread(time.detachedScheduler()).then(Mono.error(failure));
    }

    /** Without the time for which the admitted code has had to wait. */
    private long nanoTime() {
        AdmittedCall admitted = admittedCall;
        return admitted == null ? time.nanoTime() : admitted.nanoTime();
    }

    private Mono<RunStop> awaitSilence(RunSupervisor supervisor, Duration silence) {
        return Mono.defer(() -> {
                    Duration left = silence.minusNanos(nanoTime() - heartbeatNanos);
                    return left.compareTo(Duration.ZERO) > 0
                            ? supervisor.after(left, admittedCall).then(Mono.<RunStop>empty())
                            : Mono.just(RunStop.timeout("sent a heartbeat for", silence));
                })
                .repeatWhenEmpty(repeats -> repeats);
    }

    @Override
    public String workflowId() {
        return activity.instanceId();
    }

    /** With the id of the workflow, because a rerun has the tasks of its source. */
    @Override
    public String idempotencyKey() {
        String call = activity.task().getTaskScheduled().getTaskExecutionId();
        // Some of Dapr's SDKs give a call no id. The time tells the uses of a workflow's id apart.
        String distinction = call.isEmpty()
                ? activity.task().getEventId() + "/"
                        + Events.instant(activity.task().getTimestamp())
                : call;
        return UUID.nameUUIDFromBytes((activity.instanceId() + "/" + distinction).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    @Override
    public int attempt() {
        return activity.task().getTaskScheduled().getInlayRetries() + 1;
    }

    @Override
    public void heartbeat(@Nullable Object value) {
        if (progress == null) {
            throw new IllegalStateException("the activity '" + method.name()
                    + "' sends a heartbeat (expected: @Activity with a heartbeatTimeout)");
        }
        heartbeatNanos = nanoTime();
        if (value != null) {
            progress.set(codec.encode(value));
        }
        if (isOver()) {
            throw over();
        }
    }

    @Override
    public void retryAfter(Duration delay) {
        retryAfterMillis = delay.compareTo(Duration.ofMillis(1)) < 0
                ? 1
                : Durations.boundedTtl(delay).toMillis();
    }

    /** 0 unless the code has chosen a delay. */
    long retryAfterMillis() {
        return retryAfterMillis;
    }

    @Override
    public <T> @Nullable T progress(Class<T> type) {
        byte[] json = progress == null ? null : progress.get();
        return json == null ? null : codec.decode(json, type);
    }

    /** Of the run; empty if it is not known. */
    public String executionId() {
        return activity.executionId();
    }
}
