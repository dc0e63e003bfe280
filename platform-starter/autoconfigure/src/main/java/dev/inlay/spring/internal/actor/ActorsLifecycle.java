package dev.inlay.spring.internal.actor;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.spring.internal.lifecycle.RunningLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deactivates the actors that have not moved to another instance, when the requests that may call them have finished. */
public final class ActorsLifecycle implements RunningLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ActorsLifecycle.class);

    private final InlayRuntime runtime;
    private volatile boolean running;

    public ActorsLifecycle(InlayRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        ManagedRuntime.of(runtime)
                .stopServing()
                .doFinally(signal -> callback.run())
                .subscribe(null, error -> LOG.warn("Actors did not stop gracefully: {}", error.toString()));
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.ACTORS;
    }
}
