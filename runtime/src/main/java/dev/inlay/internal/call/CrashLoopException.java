package dev.inlay.internal.call;

/** Work is not begun again, because several processes have ended while it ran. */
public final class CrashLoopException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int crashes;

    CrashLoopException(int crashes, String method) {
        super(
                "at least " + crashes + " processes have ended while " + method + " did this work, so it is set aside"
                        + " (cure: look in their log for a crash, as for lack of memory)",
                null,
                false,
                false);
        this.crashes = crashes;
    }

    public int crashes() {
        return crashes;
    }
}
