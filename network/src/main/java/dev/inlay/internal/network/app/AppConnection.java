package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The connection to an application that runs in its own process. Created by {@link AppChannels}.
 *
 * <p>Thread-safe and non-blocking.
 */
public final class AppConnection {

    private static final Logger LOG = LoggerFactory.getLogger(AppChannels.class);

    private final AppOptions options;
    private final AppChannel channel;
    private final AppHealth health;
    private final AppPort port;
    private final Mono<Void> closing;

    AppConnection(AppOptions options, AppChannel channel, AppHealth health, AppPort port, Mono<Void> closing) {
        this.options = options;
        this.channel = channel;
        this.health = health;
        this.port = port;
        this.closing = closing;
    }

    /** Sends requests to the application, through all filters and limits. */
    public AppChannel channel() {
        return channel;
    }

    public AppHealth health() {
        return health;
    }

    /**
     * Waits, without a timeout, until the application listens on its port, then starts the health checks if they are
     * enabled. Completes when the application listens.
     */
    public Mono<Void> open() {
        return port.awaitListening().doOnSuccess(done -> {
            if (options.maxConcurrency() > 0) {
                LOG.info("The application gets at most {} calls at once", options.maxConcurrency());
            }
            if (health instanceof ProbedHealth probed) {
                probed.start();
            }
        });
    }

    /** Stops the health checks and closes the connections. Never fails. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            if (health instanceof ProbedHealth probed) {
                probed.stop();
            }
            return closing;
        });
    }
}
