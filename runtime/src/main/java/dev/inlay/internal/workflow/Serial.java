package dev.inlay.internal.workflow;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs tasks one at a time and in order, on the threads of those who submit them. So state needs no lock, and no task is re-entered. */
final class Serial implements Executor {

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final Consumer<Throwable> onFailure;

    /** @param onFailure must not fail */
    Serial(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (count.getAndIncrement() == 0) {
            do {
                try {
                    tasks.remove().run();
                } catch (RuntimeException | Error e) {
                    onFailure.accept(e);
                }
            } while (count.decrementAndGet() > 0);
        }
    }
}
