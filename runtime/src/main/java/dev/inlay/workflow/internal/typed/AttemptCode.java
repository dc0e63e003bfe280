package dev.inlay.workflow.internal.typed;

import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.Handoff;
import dev.inlay.workflow.internal.Activity;
import dev.inlay.workflow.internal.StopSignal;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The application's code in one attempt: whether it may begin, its interruption, and its real end. Thread-safe. */
final class AttemptCode {

    /** Code that reacts to an interrupt has ended by then. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(1);

    private final Activity activity;
    private final StopSignal signal;
    private final StopPolicy policy;
    private final TimeSource time;
    private final Sinks.Empty<Void> interrupted = Sinks.empty();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile @Nullable Future<?> future;
    private volatile boolean isOver;

    // Guarded by this.
    private boolean hasBegun;
    private @Nullable Thread thread;

    AttemptCode(Activity activity, StopPolicy policy, TimeSource time) {
        // Inlay's own activities also run after the end of their workflow, as to leave a queue.
        boolean isOwn = activity.task().getTaskScheduled().getName().startsWith(WorkflowClass.RESERVED_PREFIX);
        this.activity = activity;
        this.signal = activity.stop() == null || isOwn ? new StopSignal() : activity.stop();
        this.policy = policy;
        this.time = time;
        signal.listen(this::signalChanged);
    }

    private void signalChanged() {
        boolean interrupts = policy.interrupts(signal.reason());
        synchronized (this) {
            if (!hasBegun || isOver) {
                return;
            } else if (interrupts) {
                isOver = true;
                if (thread != null) {
                    thread.interrupt();
                }
            }
        }
        if (interrupts) {
            interrupted.tryEmitEmpty();
        } else if (policy.skips(signal.reason())) {
            policy.outlivesCancellation(activity);
        }
    }

    /** @param ownsThread false on a thread that runs other work too, which must not be interrupted */
    @Nullable Object call(Callable<@Nullable Object> method, boolean ownsThread) throws Exception {
        synchronized (this) {
            isOver |= policy.skips(signal.reason());
            if (isOver) {
                throw new CancellationException(OpenCall.SKIPPED);
            }
            hasBegun = true;
            thread = ownsThread ? Thread.currentThread() : null;
        }
        Object result = null;
        try {
            result = method.call();
            return result;
        } finally {
            returned(result);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The failure of the stage is that of the attempt.
    private void returned(@Nullable Object result) {
        synchronized (this) {
            // The interrupt must not break the rollback.
            if (thread != null && isStopped()) {
                Thread.interrupted();
            }
            thread = null;
        }
        if (result instanceof CompletionStage<?> stage) {
            future = stage instanceof Future<?> cancellable ? cancellable : null;
            stage.whenComplete((value, failure) -> ended.complete(true));
        } else {
            ended.complete(true);
        }
    }

    /** Reactive code is interrupted by the cancellation of its subscription. */
    <T> Mono<T> untilInterrupted(Mono<T> code) {
        return Mono.firstWithSignal(
                interrupted
                        .asMono()
                        .then(Handoff.leaveThread(time.detachedScheduler()))
                        .then(Mono.error(AttemptCode::over)),
                code);
    }

    /** A cancelled future would seem to have ended while its work goes on. */
    Mono<?> resultOf(CompletionStage<?> stage) {
        return untilInterrupted(
                Mono.fromCompletionStage(policy.timeout().isZero() ? stage : stage.thenApply(value -> value)));
    }

    /** Nobody takes the result any more. */
    synchronized void abandon() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    /** Whether the workflow has stopped the attempt. */
    boolean isStopped() {
        return isOver && policy.skips(signal.reason());
    }

    static CancellationException over() {
        return new CancellationException("the attempt is over, because of a cancellation, a timeout or a shutdown");
    }

    /** After a timeout, the code may still be running. Never fails. */
    Mono<Void> awaitEnd() {
        synchronized (this) {
            if (!hasBegun || ended.isDone()) {
                return Mono.empty();
            }
        }
        boolean waits = !policy.timeout().isZero();
        Mono<Boolean> end = Mono.fromFuture(ended, true)
                .timeout(waits ? policy.timeout() : REACTION_TIME, Mono.fromRunnable(this::giveUp), time.scheduler());
        // The thread of the code may be interrupted, and in a transaction.
        return waits
                ? end.then(Handoff.leaveThread(time.detachedScheduler())).then()
                : Mono.fromRunnable(end::subscribe);
    }

    private void giveUp() {
        policy.outlivesTimeout(activity);
        Future<?> running = future;
        if (running != null) {
            running.cancel(true);
        }
    }
}
