package dev.inlay.component.sqlite.internal;

import java.sql.SQLException;
import java.util.concurrent.Callable;

/**
 * Converts an {@link Error}, for example an {@link OutOfMemoryError}, to an exception. Reactor throws errors instead of
 * passing them to the subscriber, which would wait forever.
 */
public final class SqliteFailures {

    private SqliteFailures() {}

    /** The same work, which throws exceptions only. */
    public static <T> Callable<T> convertErrors(Callable<T> work) {
        return () -> {
            try {
                return work.call();
            } catch (Error e) {
                throw convertErrors(e);
            }
        };
    }

    /** The failure as an exception. */
    public static Exception convertErrors(Throwable failure) {
        return failure instanceof Exception exception
                ? exception
                : new SQLException("the process could not do it: " + failure, failure);
    }
}
