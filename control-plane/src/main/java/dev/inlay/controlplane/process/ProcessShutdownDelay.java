package dev.inlay.controlplane.process;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;

/**
 * The first step of a shutdown: marks the process as not ready and delays all other steps until Kubernetes has removed
 * the pod from its Services. Until then new requests still arrive.
 */
public final class ProcessShutdownDelay implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.healthz");

    /** Long enough for all nodes to stop routing to a terminating pod. */
    private static final Duration POD_DELAY = Duration.ofSeconds(5);

    private final ProcessReadiness readiness;
    private final Duration delay;
    private final TimeSource time;
    private volatile boolean running;

    /** @param isPod whether this process runs in a cluster; elsewhere there is no delay */
    public ProcessShutdownDelay(ProcessReadiness readiness, boolean isPod, TimeSource time) {
        this.readiness = readiness;
        this.delay = isPod ? POD_DELAY : Duration.ZERO;
        this.time = time;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        readiness.stop();
    }

    @Override
    public void stop(Runnable continueShutdown) {
        stop();
        if (delay.isZero()) {
            continueShutdown.run();
        } else {
            LOG.info("Not ready any more; shutting down in {} s, when no more requests arrive", delay.toSeconds());
            Mono.delay(delay, time.scheduler()).subscribe(elapsed -> continueShutdown.run());
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.SHUTDOWN_DELAY;
    }
}
