package dev.inlay.workflow.internal;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Obligation;
import dev.inlay.workflow.internal.core.Run;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * The obligations that one activation of a workflow has taken on. It retries each with a back-off until it is fulfilled or withdrawn. Only
 * for tasks of the activation's {@link Serial}.
 */
final class Debts {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.wfengine");

    /** So a large fan-out does not flood scheduler and other instances. */
    private static final int MAX_CALLS = 32;

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    /** Earlier failures are usual while actors move. */
    private static final int ATTEMPTS_UNTIL_WARNING = 5;

    private final Effects effects;
    private final ActivityReports reports;
    private final Executor serial;
    private final Function<Arrival, Mono<Void>> ownMailbox;
    private final TimeSource time;
    private final Limiter calls;

    /** The last one of each subject. */
    private final Map<Obligation.Subject, Debt> open = new HashMap<>();

    private static final class Debt {

        final Obligation obligation;
        final Sinks.Empty<Void> over = Sinks.empty();
        final Sinks.Empty<Void> withdrawal = Sinks.empty();
        volatile boolean isWithdrawn;

        Debt(Obligation obligation) {
            this.obligation = obligation;
        }

        /** An attempt that has begun goes on, so that the next obligation of its subject follows it. */
        void withdraw() {
            isWithdrawn = true;
            withdrawal.tryEmitEmpty();
        }
    }

    /** @param serial the activation reconsiders its guard after each task */
    Debts(
            Effects effects,
            ActivityReports reports,
            Executor serial,
            Function<Arrival, Mono<Void>> ownMailbox,
            TimeSource time) {
        this.effects = effects;
        this.reports = reports;
        this.serial = serial;
        this.ownMailbox = ownMailbox;
        this.time = time;
        this.calls = new Limiter("the calls of a workflow", MAX_CALLS, QueueLimit.STANDARD, time.detachedScheduler());
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean has(Predicate<Obligation> condition) {
        return open.values().stream().anyMatch(debt -> condition.test(debt.obligation));
    }

    /** @param isInherited whether an earlier activation may have fulfilled it */
    void add(Obligation obligation, boolean isInherited) {
        Debt earlier = open.get(obligation.subject());
        if (earlier != null && earlier.obligation.kind() == obligation.kind()) {
            return;
        }
        Debt debt = new Debt(obligation);
        open.put(obligation.subject(), debt);
        Mono<Void> attempt = Mono.defer(() -> effects.fulfil(obligation, call -> calls.run(0, call)))
                .flatMap(result -> ownMailbox.apply(new Arrival(
                        result, obligation.run().generation(), obligation.run().executionId())));
        Mono<Void> work = isInherited
                ? Mono.defer(() -> effects.isUnfulfilled(obligation, reports))
                        .takeUntilOther(debt.withdrawal.asMono())
                        .flatMap(isUnfulfilled -> isUnfulfilled && !debt.isWithdrawn ? attempt : Mono.empty())
                : attempt;
        if (earlier != null) {
            earlier.withdraw();
            work = earlier.over.asMono().then(work);
        }
        work.retryWhen(retry(obligation, () -> !debt.isWithdrawn))
                .onErrorComplete()
                .subscribe(
                        null,
                        null,
                        () -> serial.execute(() -> {
                            open.remove(obligation.subject(), debt);
                            debt.over.tryEmitEmpty();
                        }));
    }

    /** Fulfils the obligations of a step that is not committed yet. Returns the results of the tasks that cannot begin. Never fails. */
    Mono<List<HistoryEvent>> fulfilAhead(List<Obligation> obligations) {
        return Flux.fromIterable(obligations)
                .flatMap(
                        each -> Mono.defer(() -> effects.fulfil(each, call -> call))
                                .retryWhen(retry(each, () -> true)),
                        MAX_CALLS)
                .collectList();
    }

    private Retry retry(Obligation obligation, BooleanSupplier isOwed) {
        Backoff backoff = new Backoff(FIRST_BACKOFF, MAX_BACKOFF, 2);
        return Retry.from(failures -> failures.concatMap(failure -> {
            int attempts = (int) Math.min(failure.totalRetries() + 1, Integer.MAX_VALUE);
            if (attempts == ATTEMPTS_UNTIL_WARNING && isOwed.getAsBoolean()) {
                LOG.warn(
                        "The workflow '{}' cannot go on, and keeps trying to {}: {}",
                        obligation.run().instanceId(),
                        obligation.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        ErrorMessages.of(failure.failure()));
            }
            Mono<Long> giveUp = Mono.error(failure.failure());
            long nanos = backoff.after(attempts).toNanos();
            Duration withJitter =
                    Duration.ofNanos(nanos - ThreadLocalRandom.current().nextLong(nanos / 4));
            return isOwed.getAsBoolean()
                    ? Mono.delay(withJitter, time.scheduler())
                            .filter(elapsed -> isOwed.getAsBoolean())
                            .switchIfEmpty(giveUp)
                    : giveUp;
        }));
    }

    /** The task has its result. */
    void withdraw(Run run, int taskId) {
        Debt debt = open.get(new Obligation.Subject(run.executionId(), run.generation(), taskId));
        if (debt != null) {
            debt.withdraw();
        }
    }

    /** The run is over. What is under way goes on, but the workflow does not wait for its activities. */
    void withdrawTasks() {
        open.values().stream().filter(debt -> debt.obligation.beginsTask()).forEach(Debt::withdraw);
        open.values().removeIf(debt -> debt.obligation.kind() == Obligation.Kind.RUN_ACTIVITY);
    }

    void withdrawAll() {
        open.values().forEach(Debt::withdraw);
    }
}
