package dev.inlay.internal.time;

import reactor.core.Exceptions;

/**
 * Code of the application has thrown an error that Reactor takes for fatal, such as {@link StackOverflowError} or {@link
 * NoClassDefFoundError}. Operators rethrow those instead of signalling them, so a call fails with this exception in their place.
 */
public final class FatalErrorException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public FatalErrorException(Throwable error) {
        super(error.toString(), error, false, false);
    }

    /** What can be signalled for an error: itself, unless it is fatal. */
    public static Throwable wrap(Throwable error) {
        return Exceptions.isFatal(error) ? new FatalErrorException(error) : error;
    }

    /** What the application has thrown. */
    public static Throwable unwrap(Throwable error) {
        return error instanceof FatalErrorException && error.getCause() != null ? error.getCause() : error;
    }
}
