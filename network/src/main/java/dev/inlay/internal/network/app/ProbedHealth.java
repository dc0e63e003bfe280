package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Runs the health checks of an application: one immediately after the start, then one per interval, never two at a
 * time.
 */
final class ProbedHealth implements AppHealth {

    private static final Logger LOG = LoggerFactory.getLogger(AppHealth.class);

    private final AppOptions.HealthCheck settings;
    private final Mono<Void> probe;
    private final TimeSource time;
    private final HealthTracker tracker;
    private final Sinks.Many<Boolean> states = Sinks.many().replay().latestOrDefault(false);
    private final AtomicBoolean started = new AtomicBoolean();
    private final Disposable.Swap checks = Disposables.swap();
    private volatile boolean healthy;

    /** @param probe runs one check; fails with the reason as its message if the application is unhealthy */
    ProbedHealth(AppOptions.HealthCheck settings, Mono<Void> probe, TimeSource time) {
        this.settings = settings;
        this.probe = probe;
        this.time = time;
        this.tracker = new HealthTracker(settings.threshold());
    }

    /** Starts the checks in the background. */
    void start() {
        if (started.compareAndSet(false, true)) {
            LOG.info("Health checks of the application have started");
            checks.update(Flux.interval(Duration.ZERO, settings.interval(), time.scheduler())
                    .onBackpressureDrop()
                    .concatMap(tick -> check(tick == 0), 0)
                    .subscribe());
        }
    }

    /** The first check loads classes, which can use up its time. Without a second try the start would take an interval longer. */
    private Mono<Void> check(boolean isFirst) {
        Mono<Void> limited = probe.timeout(settings.timeout(), time.scheduler());
        return (isFirst ? limited.onErrorResume(TimeoutException.class, late -> limited) : limited)
                .doOnSuccess(done -> record(true, ""))
                .onErrorResume(error -> {
                    record(false, reasonOf(error));
                    return Mono.empty();
                });
    }

    private String reasonOf(Throwable error) {
        return error instanceof TimeoutException
                ? "no response within " + settings.timeout().toMillis() + " ms"
                : String.valueOf(error.getMessage());
    }

    private void record(boolean success, String reason) {
        if (!tracker.record(success)) {
            return;
        }
        healthy = tracker.isHealthy();
        if (healthy) {
            LOG.info("The application is healthy");
        } else {
            LOG.warn("The application is not healthy: {}", reason);
        }
        states.tryEmitNext(healthy);
    }

    /** Stops the checks. The last result stays. */
    void stop() {
        if (!checks.isDisposed()) {
            checks.dispose();
            states.tryEmitComplete();
            if (started.get()) {
                LOG.info("Health checks of the application have stopped");
            }
        }
    }

    @Override
    public boolean isHealthy() {
        return healthy;
    }

    @Override
    public Flux<Boolean> states() {
        return states.asFlux();
    }
}
