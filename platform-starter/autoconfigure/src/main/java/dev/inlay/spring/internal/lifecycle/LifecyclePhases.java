package dev.inlay.spring.internal.lifecycle;

import org.springframework.context.SmartLifecycle;

/**
 * The phases of the runtime among all {@link SmartLifecycle} beans of an application. Lower phases start earlier and
 * stop later:
 *
 * <pre>
 * startup:  components → outbox → beans of the application → API → web server → ApplicationReadyEvent → serving
 * shutdown: serving → remaining background work → web server (graceful) → remaining actors → API → beans of the application → outbox → components
 * </pre>
 *
 * <p>This order guarantees that components are available to all other beans, that calls from other applications arrive
 * only while the application is ready, and that other instances stop sending calls before the web server rejects them.
 */
public final class LifecyclePhases {

    /** Components start before all other beans and stop after them. */
    public static final int COMPONENTS = Integer.MIN_VALUE + 1024;

    /** The outbox needs the components, and beans of the application may use it while they start and stop. */
    public static final int DATABASE = COMPONENTS + 512;

    /**
     * The remaining actors stop after the web server and after Spring's executors, whose phase is {@code DEFAULT_PHASE / 2}: requests
     * and tasks in progress may call them. They stop before connection factories, whose phase is 0.
     */
    public static final int ACTORS = SmartLifecycle.DEFAULT_PHASE / 2 - 1024;

    /** The API stops after all work that may use it. */
    public static final int API = ACTORS - 1;

    /** Serving stops before the graceful shutdown of the web server, whose phase is {@code DEFAULT_PHASE - 1024}. */
    public static final int SERVING = SmartLifecycle.DEFAULT_PHASE - 512;

    private LifecyclePhases() {}
}
