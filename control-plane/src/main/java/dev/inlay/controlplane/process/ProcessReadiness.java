package dev.inlay.controlplane.process;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/**
 * Whether the process is ready: all its conditions are met. While one is not, a warning every five seconds names it.
 * Thread-safe.
 */
public final class ProcessReadiness implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.healthz");

    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(5);

    private final Map<String, String> unmetReasons = new ConcurrentSkipListMap<>();
    private final Disposable.Swap warnings = Disposables.swap();
    private final TimeSource time;
    private volatile boolean running;

    public ProcessReadiness(TimeSource time) {
        this.time = time;
    }

    /** Something the process needs before it is ready. Not met at first. */
    public final class Condition {

        private final String name;

        private Condition(String name) {
            this.name = name;
            unmetReasons.put(name, "");
        }

        /** Marks the condition as met. */
        public void met() {
            unmetReasons.remove(name);
        }

        /**
         * Marks the condition as not met.
         *
         * @param reason for the warning; empty if unknown
         */
        public void notMet(String reason) {
            unmetReasons.put(name, reason);
        }
    }

    /**
     * Adds a condition.
     *
     * @param name a noun for log lines, such as {@code the certificate of dapr-operator}
     */
    public Condition condition(String name) {
        return new Condition(name);
    }

    /** Whether all conditions are met. */
    public boolean isReady() {
        return running && unmetReasons.isEmpty();
    }

    /** The conditions that are not met, each with its reason if that is known. */
    public List<String> unmet() {
        return unmetReasons.entrySet().stream()
                .map(entry ->
                        entry.getValue().isEmpty() ? entry.getKey() : entry.getKey() + " (" + entry.getValue() + ")")
                .toList();
    }

    @Override
    public void start() {
        running = true;
        warnings.update(Flux.interval(WARNING_INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .subscribe(tick -> {
                    List<String> unmet = unmet();
                    if (!unmet.isEmpty()) {
                        LOG.warn("Not ready, waiting for {}", String.join("; ", unmet));
                    }
                }));
    }

    @Override
    public void stop() {
        running = false;
        warnings.update(Disposables.disposed());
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
