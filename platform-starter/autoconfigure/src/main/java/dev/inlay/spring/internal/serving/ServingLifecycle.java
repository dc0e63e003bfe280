package dev.inlay.spring.internal.serving;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.PortlessAddress;
import dev.inlay.peer.PeerAddress;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.spring.internal.lifecycle.RunningLifecycle;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Accepts calls from other applications when this one is ready, and stops before its web server does. It starts on
 * {@link ApplicationReadyEvent}, so Spring Boot publishes the {@code ReadinessState} {@code ACCEPTING_TRAFFIC} only
 * after the runtime accepts calls.
 *
 * <p>With a placement service or in a cluster, it opens the port earlier, on {@link ApplicationStartedEvent}: only then are actors found, and an
 * {@code ApplicationRunner} may call one.
 */
public final class ServingLifecycle implements RunningLifecycle, ApplicationListener<SpringApplicationEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(ServingLifecycle.class);

    private final InlayRuntime runtime;
    private final @Nullable AppChannel channel;
    private final boolean usesPlacement;
    private final ApplicationContext context;
    private final Duration stopTimeout;
    private final TimeSource time = TimeSource.system();
    private volatile boolean running;

    /**
     * @param channel passes calls to the application; null if it accepts none
     * @param usesPlacement whether actors are shared with other instances, for which this one needs a port but no channel
     * @param gracePeriod the maximum time to wait for active calls on shutdown
     */
    public ServingLifecycle(
            InlayRuntime runtime,
            @Nullable AppChannel channel,
            boolean usesPlacement,
            ApplicationContext context,
            Duration gracePeriod) {
        this.runtime = runtime;
        this.channel = channel;
        this.usesPlacement = usesPlacement;
        this.context = context;
        this.stopTimeout = gracePeriod.plusSeconds(1);
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationStartedEvent started
                && started.getApplicationContext() == context
                && usesPlacement) {
            ManagedRuntime.of(runtime).serve(channel).block();
        } else if (event instanceof ApplicationReadyEvent ready && ready.getApplicationContext() == context) {
            startServing();
        }
    }

    private void startServing() {
        if (channel == null && !usesPlacement) {
            LOG.debug("Other applications cannot call this one: it has no web server, or inlay.invoke.serve is false");
            return;
        }
        long startTime = time.nanoTime();
        ManagedRuntime.of(runtime)
                .serve(channel)
                .then(ManagedRuntime.of(runtime).startInbound(AppHealth.alwaysHealthy()))
                .block();
        PeerAddress address = runtime.internalAddress();
        if (address == null && isClient()) {
            LOG.info(
                    "This instance of '{}' is a client: other instances run its actors and its background work",
                    runtime.app().appId());
        } else if (address != null && !PortlessAddress.is(address)) {
            LOG.info("Serving calls of app id '{}' on {}", runtime.app().appId(), address);
        }
        LOG.debug(
                "The main thread waited {} ms for serving",
                time.since(startTime).toMillis());
    }

    private boolean isClient() {
        InlayProperties properties =
                context.getBeanProvider(InlayProperties.class).getIfUnique();
        return properties != null && properties.cluster().role() == InlayProperties.Cluster.Role.CLIENT;
    }

    /** Only marks the bean as running, so that Spring calls {@link #stop(Runnable)}. */
    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        ManagedRuntime.of(runtime)
                .drain()
                .timeout(stopTimeout, time.scheduler())
                .doFinally(signal -> callback.run())
                .subscribe(null, error -> LOG.warn("Serving did not stop gracefully: {}", error.toString()));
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
        return LifecyclePhases.SERVING;
    }

    /** Runs after the listeners of the application, which may still initialize something. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
