package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.support.Durations;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;

/** Stops the background work that has outlasted the grace period, while all beans and clients still work, and waits for its end. */
public final class BackgroundShutdown implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundShutdown.class);

    /** Enough to cancel a statement and to roll back. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(2);

    private final ApplicationContext context;
    private final BackgroundLifecycle background;
    private final Duration gracePeriod;
    private final Duration timeout;
    private final TimeSource time = TimeSource.system();
    private volatile @Nullable Long beganNanos;
    private volatile boolean isRunning;

    public BackgroundShutdown(ApplicationContext context, BackgroundLifecycle background, Duration gracePeriod) {
        this.context = context;
        this.background = background;
        this.gracePeriod = gracePeriod;
        this.timeout = gracePeriod.compareTo(MIN_TIMEOUT) > 0 ? gracePeriod : MIN_TIMEOUT;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        RunSupervisor runs = background.supervisor();
        if (runs != null && context.equals(event.getApplicationContext())) {
            beganNanos = time.nanoTime();
            runs.beginShutdown();
        }
    }

    /** After the delay of a shutdown, and before Spring's executors begin to reject tasks. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public void stop(Runnable callback) {
        isRunning = false;
        RunSupervisor runs = background.supervisor();
        if (runs == null) {
            callback.run();
            return;
        }
        Mono<Void> giveUp = Mono.fromRunnable(() -> LOG.warn(
                "The shutdown goes on although {} did not react to an interrupt within {}. The work is repeated (cure: let it check for the interrupt, or increase inlay.shutdown-grace)",
                runs.names(),
                Durations.format(timeout)));
        // The last host of actors does not wait for its reminders when it stops serving.
        Long began = beganNanos;
        Duration rest = began == null ? gracePeriod : gracePeriod.minus(time.since(began));
        runs.drain()
                .take(rest.isNegative() ? Duration.ZERO : rest, time.scheduler())
                .then(Mono.defer(runs::stopAll).timeout(timeout, giveUp, time.scheduler()))
                .doFinally(signal -> callback.run())
                .subscribe();
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** Since Spring 7, tests pause the contexts that they keep. Without {@code Override}, because Spring 6 does not have the method. */
    public boolean isPauseable() {
        return false;
    }

    /** Directly after the grace period. */
    @Override
    public int getPhase() {
        return LifecyclePhases.SERVING - 1;
    }
}
