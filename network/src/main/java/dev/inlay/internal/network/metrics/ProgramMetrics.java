package dev.inlay.internal.network.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The metrics of a program that is not a runtime, such as the control plane. Thread-safe. */
public final class ProgramMetrics {

    private static final String TOTAL = "_total";

    /** The library reserves this suffix, but Dapr's operator has a counter with it: the created services. */
    private static final String RESERVED = "_created" + TOTAL;

    private static final String ALIAS = "_registered_under_an_alias";

    /** The library only allows counters to end in {@code _total}, but Dapr's placement has gauges that do. */
    private static final String GAUGE_ALIAS = "_gauge_registered_under_an_alias";

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Set<String> countersWithoutTotal = ConcurrentHashMap.newKeySet();
    private final Map<String, Level> levels = new ConcurrentHashMap<>();
    private final AtomicBoolean jvmMetricsRegistered = new AtomicBoolean();

    /** A counter. */
    public static final class Count {
        private final Counter counter;

        private Count(Counter counter) {
            this.counter = counter;
        }

        /**
         * Adds one.
         *
         * @param labels a value for each label
         */
        public void increment(String... labels) {
            counter.labelValues(labels).inc();
        }
    }

    /** A gauge. */
    public static final class Level {
        private final Gauge gauge;

        private Level(Gauge gauge) {
            this.gauge = gauge;
        }

        /** @param labels a value for each label */
        public void set(double value, String... labels) {
            gauge.labelValues(labels).set(value);
        }
    }

    /** A histogram. */
    public static final class Distribution {
        private final Histogram histogram;

        private Distribution(Histogram histogram) {
            this.histogram = histogram;
        }

        /** @param labels a value for each label */
        public void record(double value, String... labels) {
            histogram.labelValues(labels).observe(value);
        }
    }

    /** Creates a histogram with these upper bounds. */
    public Distribution distribution(String name, String help, double[] bounds, String... labels) {
        return new Distribution(Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(bounds)
                .register(registry));
    }

    /** Creates a counter. One without labels starts at 0. */
    public Count counter(String name, String help, String... labels) {
        String registered =
                name.endsWith(RESERVED) ? name.substring(0, name.length() - RESERVED.length()) + ALIAS : name;
        if (!registered.endsWith(TOTAL)) {
            countersWithoutTotal.add(registered);
        }
        Counter counter =
                Counter.builder().name(registered).help(help).labelNames(labels).register(registry);
        return new Count(counter);
    }

    /** The gauge with this name. It is created on first use, because several services of a program can set it. */
    public Level gauge(String name, String help, String... labels) {
        String registered =
                name.endsWith(TOTAL) ? name.substring(0, name.length() - TOTAL.length()) + GAUGE_ALIAS : name;
        return levels.computeIfAbsent(
                name,
                first -> new Level(Gauge.builder()
                        .name(registered)
                        .help(help)
                        .labelNames(labels)
                        .register(registry)));
    }

    /** All metrics in Prometheus's text format 0.0.4, including those of the JVM. */
    public String scrape() {
        if (jvmMetricsRegistered.compareAndSet(false, true)) {
            JvmMetrics.builder().register(registry);
        }
        return PrometheusText.write(registry.scrape(), countersWithoutTotal)
                .replace(GAUGE_ALIAS, TOTAL)
                .replace(ALIAS, RESERVED);
    }
}
