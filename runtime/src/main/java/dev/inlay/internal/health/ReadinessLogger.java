package dev.inlay.internal.health;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** Logs every few seconds what a program waits for, until it is ready. */
public final class ReadinessLogger {

    /** The interval between log lines, and the delay before the first. */
    public static final Duration PERIOD = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ReadinessLogger.class);

    private ReadinessLogger() {}

    /** Starts logging. Dispose of the result when the program is ready or ends. */
    public static Disposable start(Readiness readiness, TimeSource time) {
        long start = time.nanoTime();
        return Flux.interval(PERIOD, time.scheduler()).subscribe(tick -> {
            List<String> reasons = readiness.waitingFor();
            if (!reasons.isEmpty()) {
                LOG.warn(
                        "not ready after {} s, waiting for {}",
                        time.since(start).toSeconds(),
                        String.join("; ", reasons));
            }
        });
    }
}
