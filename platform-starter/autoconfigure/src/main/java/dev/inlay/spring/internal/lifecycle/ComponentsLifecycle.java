package dev.inlay.spring.internal.lifecycle;

import dev.inlay.InlayRuntime;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Waits for the components during startup and fails the startup if one cannot be initialized. Closes the components
 * after all other beans have stopped.
 */
public final class ComponentsLifecycle implements RunningLifecycle, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentsLifecycle.class);

    /** The time to close connections, in addition to the grace period of active calls. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final InlayRuntime runtime;
    private final RuntimeStarter starter;
    private final Duration stopTimeout;
    private final TimeSource time = TimeSource.system();
    private volatile boolean running;
    private volatile boolean hasStarted;

    /**
     * @param starter provides the result of starting the runtime
     * @param gracePeriod the maximum time to wait for active calls on shutdown
     */
    public ComponentsLifecycle(InlayRuntime runtime, RuntimeStarter starter, Duration gracePeriod) {
        this.runtime = runtime;
        this.starter = starter;
        this.stopTimeout = gracePeriod.plus(CLOSE_TIMEOUT);
    }

    @Override
    public void start() {
        if (hasStarted && !running) {
            LOG.error(
                    "The application context was stopped and started again, but Inlay cannot start twice: no background work runs, and its clients fail (cure: create a new context; to hold jobs for a while, use JobClient.pause)");
        }
        long startTime = time.nanoTime();
        starter.start(runtime).block();
        running = true;
        hasStarted = true;
        LOG.debug(
                "The main thread waited {} ms for components",
                time.since(startTime).toMillis());
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        runtime.stop()
                .timeout(stopTimeout, time.scheduler())
                .doFinally(signal -> callback.run())
                .subscribe(null, error -> LOG.warn("The components did not close gracefully: {}", error.toString()));
    }

    @Override
    public void stop() {
        running = false;
        runtime.stop().timeout(stopTimeout, time.scheduler()).block();
    }

    /** Closes the components if the startup of the context failed: Spring then destroys beans without stopping them. */
    @Override
    public void destroy() {
        try {
            stop();
        } catch (RuntimeException e) {
            LOG.debug("The components did not close gracefully", e);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.COMPONENTS;
    }
}
