package dev.inlay.internal.call;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a piece of background work.
 *
 * @param id the same when this work is delivered again after a crash, and different for other work of the method
 * @param mayBeRepeat false if the work has certainly not begun before
 * @param context what {@link StoredContext#capture} has returned to the creator of the work
 * @param timeout after this time, the method is stopped with a {@code TimeoutException}; null for no limit
 * @param run gets the run before its method begins, and may stop it
 * @param scope is opened on each thread that enters the method, and closed when the thread leaves it
 */
public record Invocation(
        String id,
        boolean mayBeRepeat,
        Map<String, String> context,
        @Nullable Duration timeout,

        Consumer<SupervisedRun> run,
        Supplier<AutoCloseable> scope) {

    /** The same with a second consumer of the run. */
    public Invocation alsoShownTo(Consumer<SupervisedRun> other) {
        return new Invocation(id, mayBeRepeat, context, timeout, run.andThen(other), scope);
    }

    /** The same with a second scope inside of its own. */
    public Invocation alsoIn(Supplier<AutoCloseable> inner) {
        return new Invocation(id, mayBeRepeat, context, timeout, run, () -> {
            AutoCloseable outer = scope.get();
            AutoCloseable opened = inner.get();
            return () -> {
                try (outer) {
                    opened.close();
                }
            };
        });
    }
}
