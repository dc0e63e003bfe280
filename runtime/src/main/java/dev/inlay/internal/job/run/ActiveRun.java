package dev.inlay.internal.job.run;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.call.RunStop;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.OutcomeException;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobRun;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A trigger from its arrival in this instance until its method has ended. Thread-safe. */
public final class ActiveRun implements JobContext {

    private static final Logger LOG = LoggerFactory.getLogger(JobContext.class);
    private static final ThreadLocal<@Nullable ActiveRun> CURRENT = new ThreadLocal<>();
    private static final int MAX_MESSAGE = 200;

    private final DueJob job;
    private final @Nullable TriggerAttempt attempt;
    private final TriggerClaim claim;
    private final String method;
    private final TimeSource time;
    private final Instant arrived;
    private final RunLog log = new RunLog();
    private final PendingSuccessor successor = new PendingSuccessor();
    private final String id =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());

    /** Set by whoever is first: the start of the method, or what keeps it from starting. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private final Sinks.Empty<Void> abandoned = Sinks.empty();
    private final Sinks.One<RunStop> stop = Sinks.one();
    private volatile @Nullable Instant started;
    private volatile JobRun.State state = JobRun.State.RUNNING;
    private volatile JobRun.@Nullable Progress progress;
    private volatile @Nullable String failure;
    private volatile boolean isCancelled;
    private volatile @Nullable SupervisedRun supervised;

    /** @param attempt null if the scheduler does not send it, and so keeps no runs either */
    ActiveRun(DueJob job, @Nullable TriggerAttempt attempt, TriggerClaim claim, String method, TimeSource time) {
        this.claim = claim;
        this.job = job;
        this.attempt = attempt;
        this.method = method;
        this.time = time;
        this.arrived = time.now();
    }

    public static JobContext current() {
        ActiveRun run = CURRENT.get();
        return run != null
                ? run
                : new ActiveRun(
                        new DueJob(new JobKey(JobTarget.APPLICATION, ""), JobData.NONE),
                        null,
                        TriggerClaim.PERMANENT,
                        "",
                        TimeSource.system());
    }

    /** That of the job which this thread runs. */
    public static TriggerClaim currentClaim() {
        ActiveRun run = CURRENT.get();
        return run == null ? TriggerClaim.PERMANENT : run.claim;
    }

    /** Null unless this thread runs a job. */
    static @Nullable ActiveRun ofThread() {
        return CURRENT.get();
    }

    /** Makes this the {@linkplain #current current} run of the thread. */
    AutoCloseable enter() {
        ActiveRun outer = CURRENT.get();
        CURRENT.set(this);
        return () -> CURRENT.set(outer);
    }

    @Override
    public String name() {
        return job.key().name();
    }

    @Override
    public int attempt() {
        return attempt == null ? 1 : attempt.number();
    }

    @Override
    public Instant dueTime() {
        return attempt == null ? arrived : attempt.due();
    }

    @Override
    public boolean isCancelled() {
        SupervisedRun run = supervised;
        return isCancelled || (run != null && run.stopOrder() != null);
    }

    /** Whether somebody has cancelled the job, as opposed to the other causes of a stop. */
    public boolean isCancelledByUser() {
        return isCancelled;
    }

    @Override
    public void progress(long done, long total, String message) {
        progress = new JobRun.Progress(done, total, FailureText.shorten(String.valueOf(message), MAX_MESSAGE));
    }

    @Override
    public void log(Level level, String message) {
        LOG.atLevel(level).log("{}: {}", name(), message);
        log.add(time.now(), level, String.valueOf(message));
    }

    DueJob job() {
        return job;
    }

    String method() {
        return method;
    }

    /** Whether a duplicate can overwrite the row of this run. A failed trigger that is retried has a row of its own. */
    boolean canBeFollowed() {
        return TaskNames.methodOf(name()) != null && TaskNames.hasKey(name()) && !job.isRetry();
    }

    /** Null if the scheduler keeps no runs. */
    @Nullable String triggerId() {
        return attempt == null ? null : attempt.triggerId();
    }

    /** The same for each due time and after a restart, when a job in a file has another generation. A failed trigger that is retried is new work. */
    String workId() {
        if (attempt == null) {
            return name() + ":" + job.data().hashCode();
        }
        return name() + ":" + (job.isRetry() ? attempt.triggerId() : Long.toString(attempt.created()));
    }

    /** Ends as the trigger is to end, if that is decided before the method starts. */
    Mono<Void> abandoned() {
        return abandoned.asMono();
    }

    /** Emits the cancellation, for a handler that is no method. */
    public Mono<Throwable> stopped() {
        return stop.asMono().map(RunStop::reason);
    }

    /** Lets a cancellation and the loss of the claim stop the method. */
    void attach(SupervisedRun run) {
        supervised = run;
        RunSupervisor.stopOn(run, stop.asMono());
        RunSupervisor.stopOn(run, claim.lost().then(Mono.fromSupplier(RunStop::lostClaim)));
    }

    /** Whether the transaction of the method has recorded its success, so that nothing can make the run fail any more. */
    boolean isCommitted() {
        return claim.isCompleted();
    }

    /** Whether the method has a transaction, or had one that has completed its job. */
    boolean hasTransaction() {
        SupervisedRun run = supervised;
        return isCommitted() || (run != null && !run.transactions().isEmpty());
    }

    PendingSuccessor successor() {
        return successor;
    }

    boolean hasWaitedSince(Instant limit) {
        return !isDecided.get() && arrived.isBefore(limit);
    }

    /** Has no effect once the method has started. */
    void handBack() {
        if (!isDecided.getAndSet(true)) {
            abandoned.tryEmitError(new OutcomeException(TriggerOutcome.RETURNED));
        }
    }

    void cancel() {
        isCancelled = true;
        if (isDecided.getAndSet(true)) {
            stop.tryEmitValue(RunStop.cancellation("the job was cancelled"));
        } else {
            state = JobRun.State.CANCELLED;
            started = time.now();
            abandoned.tryEmitEmpty();
        }
    }

    /** Makes the call, unless the trigger was abandoned. A cancelled call does not fail, so that it is not retried. */
    public Mono<Void> execute(Mono<Void> call) {
        return Mono.defer(() -> {
            if (isDecided.getAndSet(true)) {
                return abandoned();
            }
            started = time.now();
            return call.doOnSuccess(done -> state = wasCutOff() ? JobRun.State.CANCELLED : JobRun.State.SUCCEEDED)
                    .onErrorResume(this::failed);
        });
    }

    private boolean wasCutOff() {
        SupervisedRun run = supervised;
        return run != null && run.stopOrder() != null && !isCommitted();
    }

    private Mono<Void> failed(Throwable error) {
        if (isCancelled) {
            state = JobRun.State.CANCELLED;
            return Mono.empty();
        }
        if (error instanceof RunAbortedException aborted) {
            state = JobRun.State.LOST;
            started = aborted.isShutdown() ? null : started;
            if (attempt == null && aborted.isShutdown()) {
                // Dapr's scheduler would count any result as an attempt. It repeats the job when the stream has ended.
                return Mono.never();
            }
            if (aborted.isShutdown() && wasCutOff() && canBeFollowed()) {
                return Mono.error(new OutcomeException(
                        TriggerOutcome.returned(new TriggerOutcome.FailedTask(job.stored(), false))));
            }
            // After a failure of its own, the job gets a delay, because this instance may still be claiming.
            return Mono.error(
                    wasCutOff() ? new OutcomeException(TriggerOutcome.RETURNED) : new UndeliveredException(aborted));
        } else if (error instanceof UndeliveredException) {
            started = null;
        } else {
            failure = FailureText.of(error);
            state = JobRun.State.FAILED;
        }
        return Mono.error(error);
    }

    /** The stack trace of the error with which {@link #execute} has failed. It is formatted once, unless it is no failure of the method. */
    String traceOf(Throwable error) {
        String known = failure;
        return known == null ? FailureText.of(error) : known;
    }

    /** Null unless it has started. While it runs, it has no duration, so that it changes only with its progress and its log. */
    @Nullable JobRun snapshot(String instance, long maxLogSize) {
        Instant start = started;
        JobRun.State current = state;
        if (start == null) {
            return null;
        }
        Duration duration = current == JobRun.State.RUNNING ? Duration.ZERO : Duration.between(start, time.now());
        return new JobRun(
                id,
                name(),
                method,
                current,
                attempt(),
                dueTime(),
                start,
                duration,
                instance,
                progress,
                failure,
                log.latest(maxLogSize));
    }
}
