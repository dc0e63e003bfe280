package dev.inlay.internal.call;

import dev.inlay.internal.failure.StackTraces;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Gives the {@linkplain SupervisedRun runs} of an application their timers, and stops them when the application stops. Thread-safe. */
public final class RunSupervisor {

    private static final Logger LOG = LoggerFactory.getLogger(RunSupervisor.class);

    /** Code that reacts to an interrupt has ended by then. A statement may also begin after a cancellation, so that is repeated. */
    private static final Duration CANCEL_INTERVAL = Duration.ofMillis(500);

    private static final Duration REPORT_AFTER = Duration.ofSeconds(10);
    private static final int MAX_STACK_BYTES = 4_000;

    /** A thread that is in a method is certainly at work, but nobody may ever complete a stage. */
    private static final Duration STAGE_TIMEOUT = Duration.ofMinutes(5);

    private final TimeSource time;
    private final Set<SupervisedRun> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isShuttingDown;
    private volatile boolean isClosed;

    /**
     * How long a run may take.
     *
     * @param timeout null for no limit
     * @param stopTimeout how long the method is awaited after a timeout; null for as long as it is at work
     */
    public record Limits(
            @Nullable Duration timeout, @Nullable Duration stopTimeout) {

        public static final Limits NONE = new Limits(null, null);
    }

    public RunSupervisor(TimeSource time) {
        this.time = time;
    }

    /** Subscribes to the call of a run. Fails with {@link RunAbortedException} if the run is to be repeated at no cost. */
    public <T> Mono<T> supervise(SupervisedRun run, Limits limits, Mono<T> call) {
        return Mono.deferContextual(subscriber -> {
            running.add(run);
            run.onEnd(() -> running.remove(run));
            run.onStop(stop -> awaitEnd(run, stop, limits));
            Duration timeout = limits.timeout();
            if (isClosed) {
                run.stop(RunStop.shutdown());
            } else if (timeout != null) {
                stopOn(
                        run,
                        after(timeout, AdmittedCall.of(subscriber))
                                .map(late -> RunStop.timeout("ended within", timeout)));
            }
            // The subscriber may cancel before the call has reached the run.
            return call.doOnCancel(run::callerLeft)
                    .onErrorMap(failure -> isShuttingDown && run.stopOrder() == null, RunAbortedException::shutdown);
        });
    }

    /** Stops the run if the publisher emits before its end. */
    public static void stopOn(SupervisedRun run, Mono<RunStop> order) {
        run.onEnd(order.subscribe(run::stop)::dispose);
    }

    /** Emits after a time, without that for which an admitted call has to wait. */
    public Mono<Long> after(Duration duration, @Nullable AdmittedCall admitted) {
        return admitted == null ? Mono.delay(duration, time.scheduler()) : admitted.after(duration);
    }

    /** A timeout also limits the wait for a run that was cancelled before. */
    private void awaitEnd(SupervisedRun run, RunStop stop, Limits limits) {
        if (stop.equals(run.stopOrder())) {
            cancelStatements(run);
            untilEnd(
                    run,
                    Mono.delay(REPORT_AFTER, time.uncontrolled().scheduler()).doOnNext(late -> report(run, stop)));
        }

        Duration stopTimeout = limits.stopTimeout();
        if (stopTimeout == null || (stop.cause() != StopCause.TIMEOUT && run.thread() != null)) {
            untilEnd(
                    run,
                    Mono.delay(STAGE_TIMEOUT, time.scheduler())
                            .repeat(() -> run.thread() != null)
                            .then(Mono.fromRunnable(run::giveUp)));
        } else if (stopTimeout.isZero()) {
            run.giveUp();
        } else {
            untilEnd(run, Mono.delay(stopTimeout, time.scheduler()).doOnNext(late -> run.giveUp()));
        }
    }

    /** For a run that needs nothing else of a supervisor, because a caller waits for it and limits its time. */
    public static void cancelStatementsOnStop(SupervisedRun run) {
        run.onStop(stop -> cancelStatements(run));
    }

    /** A database follows no virtual time. Sending a cancellation is not interrupted, so the timer is left to run out. */
    private static void cancelStatements(SupervisedRun run) {
        Mono.delay(CANCEL_INTERVAL, TimeSource.system().detachedScheduler())
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(due -> run.transactions().cancelStatements(Objects.requireNonNull(run.stopOrder())))
                .repeat(() -> run.thread() != null)
                .subscribe();
    }

    private static void untilEnd(SupervisedRun run, Mono<?> timer) {
        run.onEnd(timer.subscribe()::dispose);
    }

    private static void report(SupervisedRun run, RunStop stop) {
        Thread thread = run.thread();
        LOG.error(
                "{} was stopped {} s ago, because {}, but has not returned (cure: give the call that blocks a timeout of its own). {}",
                run.name(),
                REPORT_AFTER.toSeconds(),
                stop.reason().getMessage(),
                thread == null
                        ? "Its future is not complete"
                        : "Its thread is " + StackTraces.of(thread, MAX_STACK_BYTES));
    }

    /** From now on, a failure costs nothing: beans and executors that are closing can cause any exception. */
    public void beginShutdown() {
        isShuttingDown = true;
    }

    /** Lets no further run begin. Completes when the others have really ended. */
    public Mono<Void> drain() {
        isShuttingDown = true;
        isClosed = true;
        return Mono.when(running.stream()
                .map(run -> Mono.<Void>create(sink -> run.onEnd(sink::success)))
                .toList());
    }

    /** The same, and stops them. */
    public Mono<Void> stopAll() {
        Mono<Void> ended = drain();
        running.forEach(run -> run.stop(RunStop.shutdown()));
        return ended;
    }

    /** The methods that are still running. */
    public List<String> names() {
        return running.stream().map(SupervisedRun::name).distinct().sorted().toList();
    }
}
