package dev.inlay.spring.internal.lifecycle;

import org.springframework.context.SmartLifecycle;

/** Runs as long as the application context, because the runtime cannot start again. */
public interface RunningLifecycle extends SmartLifecycle {

    /**
     * Since Spring 7, tests pause the contexts that they keep for other test classes. Without {@code Override}, because Spring 6 does
     * not have the method.
     */
    default boolean isPauseable() {
        return false;
    }
}
