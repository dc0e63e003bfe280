package dev.inlay.workflow.internal;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Obligation;
import dev.inlay.workflow.internal.core.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * The obligations that one activation of a workflow has taken on. It retries each with a back-off until it is fulfilled or withdrawn. Only
 * for tasks of the activation's {@link Serial}.
 */
final class Debts {

    /** So a large fan-out does not flood scheduler and other instances. */
    private static final int MAX_CALLS = 32;

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    /** Earlier failures are usual while actors move. */
    private static final int ATTEMPTS_UNTIL_WARNING = 5;

    private static final Duration SLOW_CALL = Duration.ofSeconds(30);

    /** A parent need not wait for its child, so the start of one is retried for so long after the end of the parent's run. */
    private static final Duration CHILD_GRACE = Duration.ofMinutes(1);

    private final Effects effects;
    private final Hindrances hindrances;
    private final ActivityReports reports;
    private final Executor serial;
    private final Function<Arrival, Mono<Void>> ownMailbox;
    private final TimeSource time;
    private final Limiter calls;

    /** The last one of each subject. */
    private final Map<Obligation.Subject, Debt> open = new LinkedHashMap<>();

    /** How many of them need the guard. */
    private int guarded;

    private final class Debt {

        final Obligation obligation;
        final Sinks.Empty<Void> over = Sinks.empty();
        final Sinks.Empty<Void> withdrawal = Sinks.empty();
        volatile boolean isWithdrawn;
        volatile @Nullable Instant deadline;

        Debt(Obligation obligation) {
            this.obligation = obligation;
        }

        boolean isWanted() {
            Instant limit = deadline;
            return !isWithdrawn && (limit == null || time.now().isBefore(limit));
        }

        void giveUpAfter(Duration grace) {
            if (deadline == null) {
                deadline = time.now().plus(grace);
            }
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
            Hindrances hindrances,
            ActivityReports reports,
            Executor serial,
            Function<Arrival, Mono<Void>> ownMailbox,
            TimeSource time) {
        this.effects = effects;
        this.hindrances = hindrances;
        this.reports = reports;
        this.serial = serial;
        this.ownMailbox = ownMailbox;
        this.time = time;
        this.calls = new Limiter("the calls of a workflow", MAX_CALLS, QueueLimit.STANDARD, time.detachedScheduler());
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean needGuard() {
        return guarded > 0;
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
        if (earlier != null) {
            remove(earlier);
        }
        open.put(obligation.subject(), debt);
        guarded += obligation.needsGuard() ? 1 : 0;
        Mono<Void> attempt = Mono.defer(
                        () -> effects.fulfil(obligation, call -> calls.run(0, watched(obligation, call))))
                .flatMap(result -> ownMailbox.apply(new Arrival(
                        result, obligation.run().generation(), obligation.run().executionId())));
        Mono<Void> work = isInherited
                ? Mono.defer(() -> effects.isUnfulfilled(obligation, reports, calls))
                        .takeUntilOther(debt.withdrawal.asMono())
                        .flatMap(isUnfulfilled -> isUnfulfilled && !debt.isWithdrawn ? attempt : Mono.empty())
                : attempt;
        if (earlier != null) {
            earlier.withdraw();
            work = earlier.over.asMono().then(work);
        }
        retried(work, obligation, debt::isWanted)
                .onErrorComplete()
                .subscribe(
                        null,
                        null,
                        () -> serial.execute(() -> {
                            remove(debt);
                            debt.over.tryEmitEmpty();
                        }));
    }

    private void remove(Debt debt) {
        if (open.remove(debt.obligation.subject(), debt) && debt.obligation.needsGuard()) {
            guarded--;
        }
    }

    /** Fulfils the obligations of a step that is not committed yet. Returns the results of the tasks that cannot begin. Never fails. */
    Mono<List<HistoryEvent>> fulfilAhead(List<Obligation> obligations) {
        return Flux.fromIterable(obligations)
                .flatMap(
                        each -> retried(
                                Mono.defer(() -> effects.fulfil(each, call -> watched(each, call))), each, () -> true),
                        MAX_CALLS)
                .collectList();
    }

    /** A call can also wait without failing, as for a host of its actor. */
    private Mono<Void> watched(Obligation obligation, Mono<Void> call) {
        // Often enough to renew the entry of the hindrances.
        Mono<Void> watchdog = Flux.interval(SLOW_CALL, Guard.DELAY, time.scheduler())
                .doOnNext(tick -> report(obligation, new TimeoutException("there is no answer")))
                .then();
        return Mono.firstWithSignal(call, watchdog);
    }

    private <T> Mono<T> retried(Mono<T> work, Obligation obligation, BooleanSupplier isWanted) {
        AtomicBoolean isReported = new AtomicBoolean();
        return work.retryWhen(retry(obligation, isWanted, isReported)).doOnSuccess(result -> {
            if (isReported.get()) {
                hindrances.clear(obligation.run().instanceId(), Hindrance.DELIVERY);
            }
        });
    }

    private void report(Obligation obligation, Throwable failure) {
        String id = obligation.run().instanceId();
        if (failure instanceof HinderedException known) {
            hindrances.report(id, known);
        } else {
            hindrances.report(
                    id,
                    Hindrance.DELIVERY,
                    "it keeps trying to "
                            + obligation.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                            + (obligation.appId().isEmpty() ? "" : " in the application '" + obligation.appId() + "'")
                            + ": " + ErrorMessages.of(failure));
        }
    }

    /** @param isWanted is asked after each failure, and before the next attempt */
    private Retry retry(Obligation obligation, BooleanSupplier isWanted, AtomicBoolean isReported) {
        Backoff backoff = new Backoff(FIRST_BACKOFF, MAX_BACKOFF, 2);
        return Retry.from(failures -> failures.concatMap(failure -> {
            int attempts = (int) Math.min(failure.totalRetries() + 1, Integer.MAX_VALUE);
            if (attempts >= ATTEMPTS_UNTIL_WARNING && isWanted.getAsBoolean()) {
                isReported.set(true);
                report(obligation, failure.failure());
            }
            Mono<Long> giveUp = Mono.error(failure.failure());
            Duration withJitter = Jitter.shorten(backoff.after(attempts), 0.25);
            return isWanted.getAsBoolean()
                    ? Mono.delay(withJitter, time.scheduler())
                            .filter(elapsed -> isWanted.getAsBoolean())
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
        for (Debt debt : List.copyOf(open.values())) {
            switch (debt.obligation.kind()) {
                case START_CHILD -> debt.giveUpAfter(CHILD_GRACE);
                case CREATE_TIMER -> debt.withdraw();
                case RUN_ACTIVITY -> {
                    debt.withdraw();
                    remove(debt);
                }
                default -> {}
            }
        }
    }

    void withdrawAll() {
        open.values().forEach(Debt::withdraw);
    }
}
