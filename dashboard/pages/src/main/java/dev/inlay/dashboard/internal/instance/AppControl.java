package dev.inlay.dashboard.internal.instance;

import java.io.IOException;

/** Stops applications and starts them again. Blocks. */
public interface AppControl {

    /** What to do with an application. */
    enum Action {
        /** Stop it, if it runs, and start it. */
        RESTART,
        STOP
    }

    /** Whether an application runs or can be started again. */
    boolean isKnown(String appId);

    /**
     * Asks for the action, which takes some moments.
     *
     * @throws IOException if the application is not known, or cannot be asked
     */
    void request(Action action, String appId) throws IOException;
}
