package dev.inlay.spring.internal.outbox;

import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.spring.internal.lifecycle.RunningLifecycle;
import dev.inlay.spring.internal.transaction.DatabaseService;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Starts the outbox and the inbox, if the application uses them, before its beans and stops them after these, because beans may
 * publish events while they stop. Until the end of the grace period, these are still published.
 */
public final class OutboxLifecycle implements RunningLifecycle, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxLifecycle.class);

    private final List<DatabaseService> services = new CopyOnWriteArrayList<>();
    private final Duration gracePeriod;
    private final TimeSource time = TimeSource.system();
    private volatile boolean running;

    /** @param gracePeriod the maximum time to publish the last events on shutdown */
    public OutboxLifecycle(Duration gracePeriod) {
        this.gracePeriod = gracePeriod;
    }

    /** Starts a service with the application, or at once if that runs. To be called when the application uses it. */
    public <T extends DatabaseService> T use(T service) {
        services.add(service);
        if (running) {
            start(service.start());
        }
        return service;
    }

    /** The outbox, if the application uses it. */
    public Stream<Outbox> outbox() {
        return services.stream().filter(Outbox.class::isInstance).map(Outbox.class::cast);
    }

    private static void start(Mono<Void> starts) {
        if (Schedulers.isInNonBlockingThread()) {
            starts.subscribe();
        } else {
            starts.block();
        }
    }

    @Override
    public void start() {
        running = true;
        start(Flux.fromIterable(services).flatMap(DatabaseService::start).then());
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        Flux.fromIterable(services)
                .flatMap(DatabaseService::stop)
                .then()
                .timeout(gracePeriod, time.scheduler())
                .doFinally(signal -> callback.run())
                .subscribe(null, error -> LOG.warn("The outbox did not stop gracefully: {}", error.toString()));
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    /** Ends the threads if the startup of the context failed: Spring then destroys beans without stopping them. */
    @Override
    public void destroy() {
        if (running) {
            stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.DATABASE;
    }
}
