package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.page.WorkLevels;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Gauges for alerts on what the overview shows. They cost queries, so only an application with the dashboard has them. */
record DashboardMeters(Mono<WorkLevels> levels, TimeSource time) implements MeterBinder {

    private static final Logger LOG = LoggerFactory.getLogger(DashboardMeters.class);
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("inlay.pubsub.backlog", new Level(WorkLevels::waitingEvents))
                .description("The events that wait in the subscription with the largest backlog")
                .register(registry);
        Gauge.builder("inlay.pubsub.dead.letters.kept", new Level(WorkLevels::deadLetters))
                .description("The dead letters of the subscription that has the most")
                .register(registry);
        Gauge.builder("inlay.workflow.backlog", new Level(WorkLevels::waitingWorkflows))
                .description("The workflows that wait in the queue with the largest backlog")
                .register(registry);
        Gauge.builder("inlay.cluster.warnings", new Level(WorkLevels::clusterWarnings))
                .description("The problems that this instance has with its cluster")
                .register(registry);
    }

    /** A scrape never waits for the database: it gets the value that an earlier scrape has asked for. Thread-safe. */
    private final class Level implements Supplier<Number> {

        private final Mono<Double> refresh;
        private volatile double latest = Double.NaN;

        Level(Function<WorkLevels, Mono<Long>> reader) {
            this.refresh = levels.flatMap(reader)
                    .map(Long::doubleValue)
                    .doOnError(error -> LOG.debug("A gauge of the dashboard cannot be read", error))
                    .onErrorComplete()
                    .defaultIfEmpty(Double.NaN)
                    .doOnNext(value -> latest = value)
                    .cache(MAX_AGE, time.scheduler());
        }

        @Override
        public Number get() {
            refresh.subscribe();
            return latest;
        }
    }
}
