package dev.inlay.component.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

/**
 * Passes items to another thread in groups, in their order. Callers tend to come back when their items are done, so a group is complete
 * when it has as many items as were in progress with the previous one. A single caller never waits. Thread-safe.
 */
final class Gathering<T> {

    private final Scheduler thread;
    private final Duration limit;
    private final Consumer<T> receiver;

    private List<T> group = new ArrayList<>();
    private Disposable timer = Disposables.disposed();
    private int inProgress;
    private int expected = 1;

    /**
     * @param thread has one thread
     * @param limit how long the first item of a group waits for the others
     */
    Gathering(Scheduler thread, Duration limit, Consumer<T> receiver) {
        this.thread = thread;
        this.limit = limit;
        this.receiver = receiver;
    }

    /** Must be followed by one call of {@link #done}, unless it throws. */
    synchronized void add(T item) {
        group.add(item);
        inProgress++;
        try {
            if (group.size() == expected) {
                thread.schedule(this::pass);
                timer.dispose();
            } else if (group.size() == 1) {
                timer = thread.schedule(this::pass, limit.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (RejectedExecutionException closed) {
            group.remove(group.size() - 1);
            inProgress--;
            throw closed;
        }
    }

    synchronized void done() {
        inProgress--;
    }

    private void pass() {
        for (T item : take()) {
            try {
                receiver.accept(item);
            } catch (RuntimeException | Error e) {
                // Otherwise the rest would be lost.
                Operators.onErrorDropped(e, Context.empty());
            }
        }
    }

    private synchronized List<T> take() {
        // Disposing of a timer that has begun interrupts it, which must not reach the receiver.
        timer = Disposables.disposed();
        var unused = Thread.interrupted();
        if (group.isEmpty()) {
            return List.of();
        }
        List<T> taken = group;
        group = new ArrayList<>();
        expected = inProgress;
        return taken;
    }
}
