package dev.inlay.internal.job.run;

import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.TriggerRef;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.schedule.OutcomeException;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.time.Handoff;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Takes the triggers of one job method through its rate limit and its admission, calls it, and decides on retries. Thread-safe. */
public final class JobMethodRunner {

    private static final Logger LOG = LoggerFactory.getLogger(JobMethodRunner.class);

    /** After a longer wait in this instance, the store is asked whether the job was deleted, replaced or paused meanwhile. */
    private static final Duration MAX_UNCHECKED_WAIT = Duration.ofMillis(250);

    /** No instance can crash and have its trigger delivered again much faster. */
    private static final Duration MIN_REDELIVERY = Duration.ofSeconds(1);

    private static final Duration SHORT_INTERVAL = Duration.ofMillis(100);

    private final JobDefinition definition;
    private final StoredArguments arguments;
    private final JobRegistry registry;
    private final TimeSource time;
    private final @Nullable RateGate rate;

    /** A scheduler that has lost its connection to this instance no longer counts the runs that go on here. */
    private final @Nullable Limiter running;

    /** Of the runs in progress, by the names of their jobs. */
    private final Map<String, Sinks.Empty<Void>> ends = new ConcurrentHashMap<>();

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    JobMethodRunner(JobDefinition definition, @Nullable ContractReader reader, JobRegistry registry, TimeSource time) {
        Duration interval = definition.policy().startInterval();
        this.definition = definition;
        this.arguments = new StoredArguments(reader, definition.isDurable());
        this.registry = registry;
        this.time = time;
        this.rate = interval == null ? null : new RateGate(definition.name(), interval, registry, time);
        int concurrency = definition.policy().concurrency();
        this.running = concurrency == 0
                ? null
                : new Limiter(
                        "the runs of " + definition.name(), concurrency, QueueLimit.STANDARD, time.detachedScheduler());
    }

    public JobDefinition definition() {
        return definition;
    }

    StoredArguments arguments() {
        return arguments;
    }

    /** @param competes see {@link MethodOffer.Receiver#competesForJobs} */
    MethodOffer offer(Duration uptime, boolean competes) {
        MethodInvoker invoker = definition.invoker();
        Duration delay = definition.runsAfter();
        int capacity = delay != null && delay.compareTo(uptime) <= 0
                ? (competes ? invoker.currentCapacity() : invoker.capacity())
                : 0;
        return new MethodOffer(
                definition.name(),
                definition.jobs(),
                definition.isDurable(),
                capacity,
                definition.policy().concurrency(),
                definition.policy().concurrencyPerKey());
    }

    void reset() {
        if (rate != null) {
            rate.reset();
        }
    }

    /** @param observed wraps the call of the method, without the wait before it */
    public Mono<Void> run(ActiveRun run, UnaryOperator<Mono<Void>> observed) {
        return arguments.read(run.job().data()).flatMap(data -> run(run, data, observed));
    }

    private Mono<Void> run(ActiveRun run, byte[] data, UnaryOperator<Mono<Void>> observed) {
        String trigger = run.triggerId();
        Mono<Void> call = run.execute(observed.apply(OwnKeys.during(run, Mono.defer(() -> invoke(run, data)))));
        if (trigger == null) {
            warnOfOtherScheduler();
            // Dapr's scheduler would count a trigger that is handed back as a failed attempt.
            return afterEarlierRun(run, admit(call));
        }
        Mono<Void> check = checkAfterWait(
                new TriggerRef(definition.name(), run.name(), trigger, run.job().isRetry()));
        Mono<Boolean> attempt = call.onErrorResume(
                        FailedAttempt::counts,
                        failure -> new FailedAttempt(run, data, failure, definition.policy()).conclude(registry, time))
                .thenReturn(true);
        Function<Mono<Boolean>, Mono<Boolean>> admitted = mayStart -> admit(inOrder(check, mayStart)
                .onErrorMap(JobSchedulerException.class, UndeliveredException::new)
                .flatMap(may -> may ? attempt : Mono.empty()));
        return Mono.firstWithSignal(
                run.abandoned(),
                afterEarlierRun(run, (rate == null ? admitted.apply(Mono.just(true)) : rate.pass(admitted)).then()));
    }

    /** The scheduler keeps the runs of a job apart, but it no longer knows one that has lost its claim and has not reacted to that yet. */
    private Mono<Void> afterEarlierRun(ActiveRun run, Mono<Void> work) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> own = Sinks.empty();
            Sinks.Empty<Void> earlier = ends.putIfAbsent(run.name(), own);
            if (earlier != null) {
                return Handoff.fromCaller(earlier.asMono(), time.detachedScheduler())
                        .then(afterEarlierRun(run, work));
            }
            return Mono.using(() -> own, same -> work, same -> {
                ends.remove(run.name());
                own.tryEmitEmpty();
            });
        });
    }

    private <T> Mono<T> admit(Mono<T> work) {
        Mono<T> admitted = definition.invoker().admit(definition.policy().priority(), work);
        return running == null ? admitted : running.run(0, admitted);
    }

    /** A job that is gone must not use up a rare start. At a high rate, its check must not hold up the starts behind it. */
    private Mono<Boolean> inOrder(Mono<Void> check, Mono<Boolean> mayStart) {
        Duration interval = definition.policy().startInterval();
        return interval != null && interval.compareTo(SHORT_INTERVAL) < 0
                ? mayStart.delayUntil(may -> may ? check : Mono.empty())
                : check.then(mayStart);
    }

    private Mono<Void> checkAfterWait(TriggerRef trigger) {
        long arrived = time.nanoTime();
        // In a test, other jobs can run for long while the clock stands still.
        boolean isControlled = time.uncontrolled() != time;
        return Mono.defer(() -> !isControlled && time.since(arrived).compareTo(MAX_UNCHECKED_WAIT) < 0
                ? Mono.empty()
                : registry.control(ControlCall.MAY_START, trigger)
                        .flatMap(
                                may -> may ? Mono.empty() : Mono.error(new OutcomeException(TriggerOutcome.RETURNED))));
    }

    private Mono<Void> invoke(ActiveRun run, byte[] data) {
        boolean mayBeRepeat =
                run.triggerId() == null || run.dueTime().plus(MIN_REDELIVERY).isBefore(time.now());
        Invocation invocation = new Invocation(
                run.workId(),
                mayBeRepeat,
                EnvelopeCodec.decode(run.job().data().type()).context(),
                definition.policy().timeout(),
                run::attach,
                run::enter);
        return definition
                .invoker()
                .invoke(invocation, definition.arguments().apply(run.name(), data))
                .onErrorResume(
                        failure -> run.isCommitted(),
                        failure -> Mono.fromRunnable(() -> LOG.error(
                                "The job '{}' has failed after its transaction had committed, so it is not repeated",
                                run.name(),
                                failure)));
    }

    private void warnOfOtherScheduler() {
        boolean isAffected = definition.policy().needsOwnScheduler()
                || definition.runsAfter() == null
                || registry.failureMethodOf(definition.name()) != null;
        if (isAffected && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The scheduler is Dapr's. For the job method '{}', it retries by the failure policy of each job, applies concurrency to each instance, and ignores noRetryFor, onFailure, rate, inlay.jobs.include and inlay.jobs.exclude (cure: Inlay's scheduler, of this release or a later one)",
                    definition.name());
        }
    }
}
