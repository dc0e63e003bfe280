package dev.inlay.internal.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.schedule.UndeliveredException;

/**
 * Recognizes calls that have not reached the application. Only for errors of its channel: an error of the application's own code can
 * have the same causes, from the calls that it makes.
 */
public final class Unreachable {

    private Unreachable() {}

    /** Whether the application is down or unhealthy. A connection that breaks during a call is not: that call may have broken it. */
    public static boolean isCauseOf(Throwable error) {
        return isUnsent(error)
                || (error.getCause() != null && isUnsent(error.getCause()))
                || (error instanceof InlayException known && known.code() == InvokeError.APP_UNHEALTHY);
    }

    private static boolean isUnsent(Throwable error) {
        return error instanceof NoResponseException failure && !failure.mayHaveBeenExecuted();
    }

    /** The error of a trigger whose call to the application has failed. */
    public static Throwable ofTrigger(Throwable error) {
        return isCauseOf(error) ? new UndeliveredException(error) : error;
    }
}
