package dev.inlay.controlplane.process;

import dev.inlay.internal.network.metrics.MetricsServer;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import java.net.InetSocketAddress;
import org.springframework.context.SmartLifecycle;
import reactor.netty.resources.LoopResources;

/** Serves the metrics of this process for Prometheus, from start to stop of the application context. */
public final class MetricsEndpoint implements SmartLifecycle {

    private final MetricsServer server;
    private final boolean enabled;
    private volatile boolean running;

    /** @param enabled whether the metrics are served at all */
    public MetricsEndpoint(InetSocketAddress listen, ProgramMetrics metrics, LoopResources loops, boolean enabled) {
        this.enabled = enabled;
        this.server = new MetricsServer(listen, loops, metrics::scrape);
    }

    /** @throws dev.inlay.error.AddressUnavailableException if the address is taken */
    @Override
    public void start() {
        ServerStart.await(server.start());
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        server.stop().subscribe();
    }

    @Override
    public boolean isAutoStartup() {
        return enabled;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.OBSERVABILITY;
    }
}
