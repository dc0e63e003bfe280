package dev.inlay.controlplane.process;

/** The Spring lifecycle phases of the process. They start in this order and stop in reverse. */
public final class ProcessPhases {

    /** Health and metrics endpoints. */
    public static final int OBSERVABILITY = 0;

    /** Sentry; the other roles need its certificates. */
    public static final int SENTRY = 100;

    /** The certificates of the other roles. */
    public static final int IDENTITY = 200;

    /** The servers of the other roles. */
    public static final int ROLES = 300;

    /** The delay that comes first in a shutdown. */
    public static final int SHUTDOWN_DELAY = 400;

    private ProcessPhases() {}
}
