package dev.inlay.controlplane.dashboard;

import dev.inlay.controlplane.dashboard.viewer.Platform;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Keeps the states of the applications and their logs up to date. */
final class Observer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);
    private static final Duration STATE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration TRACE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LOG_INTERVAL = Duration.ofMillis(500);

    private final Platform platform;
    private final Fleet fleet;
    private final Mono<Void> readTraces;
    private final TimeSource time;
    private final Disposable.Swap running = Disposables.swap();
    private volatile boolean isRunning;

    /** @param readTraces copies traces from elsewhere; empty if there is nothing to copy */
    Observer(Platform platform, Fleet fleet, Mono<Void> readTraces, TimeSource time) {
        this.platform = platform;
        this.fleet = fleet;
        this.readTraces = readTraces;
        this.time = time;
    }

    @Override
    public void start() {
        isRunning = true;
        platform.start();
        running.update(Disposables.composite(
                repeat(STATE_INTERVAL, fleet.refresh()),
                repeat(TRACE_INTERVAL, readTraces),
                repeat(
                        LOG_INTERVAL,
                        Mono.<Void>fromRunnable(platform::readLogs).subscribeOn(Schedulers.boundedElastic()))));
    }

    /** The next time begins when the last one has ended. */
    private Disposable repeat(Duration interval, Mono<Void> action) {
        return Flux.interval(Duration.ZERO, interval, time.scheduler())
                .onBackpressureDrop()
                .concatMap(
                        tick -> action.doOnError(error -> LOG.error("The dashboard misses something", error))
                                .onErrorComplete(),
                        1)
                .subscribe();
    }

    @Override
    public void stop() {
        isRunning = false;
        running.update(Disposables.disposed());
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
