package dev.inlay.internal.call;

/** Work is not begun again, because several processes have ended while it ran. */
public final class CrashLoopException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CrashLoopException(String message) {
        super(message, null, false, false);
    }
}
