package dev.inlay.spring.internal.api;

import dev.inlay.internal.network.ApiServers;
import dev.inlay.internal.network.metrics.MetricsServer;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.spring.internal.lifecycle.RunningLifecycle;
import dev.inlay.time.TimeSource;
import java.net.SocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Starts the API servers before the web server of the application, and stops them after it. */
public final class ApiLifecycle implements RunningLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ApiLifecycle.class);

    private final ApiServers heads;
    private final MetricsServer metrics;
    private final Duration gracePeriod;
    private final TimeSource time = TimeSource.system();
    private volatile boolean running;

    /** @param gracePeriod the maximum time to wait for active calls on shutdown */
    public ApiLifecycle(ApiServers heads, MetricsServer metrics, Duration gracePeriod) {
        this.heads = heads;
        this.metrics = metrics;
        this.gracePeriod = gracePeriod;
    }

    @Override
    public void start() {
        running = true;
        metrics.start().then(Mono.defer(heads::start)).block();
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        heads.stop(gracePeriod)
                .then(Mono.defer(metrics::stop))
                .timeout(gracePeriod.plusSeconds(1), time.scheduler())
                .doFinally(signal -> callback.run())
                .subscribe(null, error -> LOG.warn("The API did not stop gracefully: {}", error.toString()));
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    /** Returns the address that serves metrics for Prometheus; null if the server is not running. */
    public @Nullable SocketAddress metricsAddress() {
        return metrics.address();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.API;
    }
}
