package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * The timers of one active actor. Due times that pass while a timer is being delivered are skipped. Thread-safe.
 */
final class ActorTimers {

    /** What a timer holds beside its texts and data, in bytes. */
    private static final int OVERHEAD = 400;

    private final BiFunction<ActorTimer, BooleanSupplier, Mono<ActorHost.TriggerResult>> delivery;
    private final IntConsumer count;
    private final ActorKey actor;
    private final ActorBudget budget;
    private final TimeSource time;
    private final Map<String, Running> timers = new HashMap<>();
    private boolean isClosed;

    /**
     * @param delivery delivers a timer to the actor, unless the condition says by its turn that it was deleted or replaced; never fails
     * @param count receives each change of the number of timers
     * @param budget limits the memory of the timers of all actors
     */
    ActorTimers(
            BiFunction<ActorTimer, BooleanSupplier, Mono<ActorHost.TriggerResult>> delivery,
            IntConsumer count,
            ActorKey actor,
            ActorBudget budget,
            TimeSource time) {
        this.actor = actor;
        this.budget = budget;
        this.delivery = delivery;
        this.count = count;
        this.time = time;
    }

    private final class Running {

        private final ActorTimer timer;
        private final TriggerTimes times;
        private final Disposable.Swap task = Disposables.swap();
        private volatile boolean isWithdrawn;

        Running(ActorTimer timer, TriggerTimes times) {
            this.timer = timer;
            this.times = times;
        }

        void schedule(@Nullable Instant due, int triggered) {
            if (due == null) {
                remove(this);
                return;
            }
            long delay = Durations.nanosUntil(time.now(), due);
            task.update(
                    time.detachedScheduler().schedule(() -> trigger(due, triggered + 1), delay, TimeUnit.NANOSECONDS));
        }

        /** The delivery is no part of the task, since the actor may end the timer while it is delivered. */
        private void trigger(Instant due, int triggered) {
            Instant begin = time.now();
            delivery.apply(timer, () -> isWithdrawn)
                    .subscribe(result -> schedule(
                            result == ActorHost.TriggerResult.CANCEL ? null : times.nextAfter(due, triggered, begin),
                            triggered));
        }
    }

    /**
     * Starts a timer, and ends the previous one with its name.
     *
     * @throws IllegalArgumentException if its times are invalid
     * @throws dev.inlay.error.InlayException if it exceeds the budget; the previous one continues then
     */
    synchronized void start(ActorTimer timer) {
        TriggerTimes times = TriggerTimes.ofPeriod(timer.dueTime(), timer.period(), timer.ttl(), time.now());
        if (isClosed) {
            return;
        }
        Running previous = timers.get(timer.name());
        // Only the difference, so that a timer can be replaced when the budget is used up.
        long growth = bytes(timer) - (previous == null ? 0 : bytes(previous.timer));
        if (growth > 0) {
            budget.reserve(actor, growth);
        } else {
            budget.release(actor, -growth);
        }
        Running running = new Running(timer, times);
        timers.put(timer.name(), running);
        if (previous == null) {
            count.accept(1);
        } else {
            previous.isWithdrawn = true;
            previous.task.dispose();
        }
        running.schedule(times.first(), 0);
    }

    private static long bytes(ActorTimer timer) {
        return (long) OVERHEAD
                + timer.data().value().length
                + timer.name().length()
                + timer.callback().length()
                + timer.dueTime().length()
                + timer.period().length()
                + timer.ttl().length();
    }

    /** Ends a timer if there is one with this name. */
    synchronized void stop(String name) {
        Running running = timers.get(name);
        if (running != null) {
            running.isWithdrawn = true;
            end(name);
        }
    }

    private void end(String name) {
        Running running = timers.remove(name);
        if (running != null) {
            running.task.dispose();
            budget.release(actor, bytes(running.timer));
            count.accept(-1);
        }
    }

    private synchronized void remove(Running ended) {
        if (timers.remove(ended.timer.name(), ended)) {
            budget.release(actor, bytes(ended.timer));
            count.accept(-1);
        }
    }

    synchronized List<ActorTimer> list() {
        return timers.values().stream().map(running -> running.timer).toList();
    }

    /** Ends all timers. A delivery in progress continues. */
    synchronized void close() {
        isClosed = true;
        List.copyOf(timers.keySet()).forEach(this::end);
    }
}
