package dev.inlay.internal.network.metrics;

import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.endpoint.MetricSettings.Rewrite;
import dev.inlay.internal.telemetry.LabelValues;
import dev.inlay.time.TimeSource;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;

/**
 * Creates the meters of one registry. The app id is the first label of each. The values of other labels are rewritten
 * by the rules of the Configuration. Since callers can choose some values, memory is limited: a label has at most
 * {@value #MAX_VALUES} values and a meter at most {@value #MAX_SERIES} series. Anything beyond is counted with empty
 * labels. Thread-safe.
 */
final class Meters {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final String TOTAL = "_total";

    /** Enough for any dashboard, and only a few megabytes of series. */
    static final int MAX_VALUES = 1_000;

    /** The values with their usual statuses. */
    private static final int MAX_SERIES = 2 * MAX_VALUES;

    /** Dapr's label for values that are not distinguished. */
    private static final String OTHER = "";

    private final String appId;
    private final PrometheusRegistry registry;
    private final MetricSettings settings;
    private final Set<String> countersWithoutTotal = ConcurrentHashMap.newKeySet();

    Meters(String appId, PrometheusRegistry registry, MetricSettings settings) {
        this.appId = appId;
        this.registry = registry;
        this.settings = settings;
    }

    /**
     * The milliseconds since an earlier {@link TimeSource#nanoTime()}, with fractions. Latencies are recorded in this
     * unit.
     */
    static double millisSince(long start, TimeSource time) {
        return millis(time.nanoTime() - start);
    }

    static double millis(long nanos) {
        return nanos / NANOS_PER_MILLI;
    }

    /** A counter. */
    final class Count {
        private final Series<CounterDataPoint> series;

        private Count(Counter counter, Labels labels) {
            this.series = new Series<>(MAX_SERIES, values -> counter.labelValues(labels.of(values)));
        }

        void increment(String... values) {
            series.of(values).inc();
        }
    }

    /** A histogram. */
    final class Distribution {
        private final Series<DistributionDataPoint> series;

        private Distribution(Histogram histogram, Labels labels) {
            this.series = new Series<>(MAX_SERIES, values -> histogram.labelValues(labels.of(values)));
        }

        void record(double value, String... values) {
            series.of(values).observe(value);
        }
    }

    /** A gauge. */
    final class Value {
        private final Gauge gauge;
        private final Labels labels;

        private Value(Gauge gauge, Labels labels) {
            this.gauge = gauge;
            this.labels = labels;
        }

        void set(double value, String... values) {
            gauge.labelValues(labels.of(values)).set(value);
        }

        void add(double change, String... values) {
            gauge.labelValues(labels.of(values)).inc(change);
        }
    }

    Count counter(String name, String help, String... labels) {
        if (!name.endsWith(TOTAL)) {
            countersWithoutTotal.add(name);
        }
        Counter counter = Counter.builder()
                .name(name)
                .help(help)
                .labelNames(withAppId(labels))
                .withoutExemplars()
                .register(registry);
        return new Count(counter, new Labels(name, labels));
    }

    Distribution latency(String name, String help, String... labels) {
        return distribution(name, help, settings.latencyBuckets(), labels);
    }

    Distribution size(String name, String help, String... labels) {
        return distribution(name, help, SIZES, labels);
    }

    /** For a share of a limit. */
    Distribution ratio(String name, String help, String... labels) {
        return distribution(name, help, List.of(0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 1.0, 1.5, 2.0), labels);
    }

    private static final List<Double> SIZES = List.of(
            1024d,
            2048d,
            4096d,
            16384d,
            65536d,
            262144d,
            1048576d,
            4194304d,
            16777216d,
            67108864d,
            268435456d,
            1073741824d,
            4294967296d);

    private Distribution distribution(String name, String help, List<Double> bounds, String... labels) {
        Histogram histogram = Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(withAppId(labels))
                .classicOnly()
                .classicUpperBounds(
                        bounds.stream().mapToDouble(Double::doubleValue).toArray())
                .withoutExemplars()
                .register(registry);
        return new Distribution(histogram, new Labels(name, labels));
    }

    Value gauge(String name, String help, String... labels) {
        Gauge gauge = Gauge.builder()
                .name(name)
                .help(help)
                .labelNames(withAppId(labels))
                .withoutExemplars()
                .register(registry);
        return new Value(gauge, new Labels(name, labels));
    }

    /** Counters whose names in Dapr do not have the suffix {@code _total}, which Prometheus's library adds. */
    Set<String> countersWithoutTotal() {
        return countersWithoutTotal;
    }

    private static String[] withAppId(String[] labels) {
        String[] all = new String[labels.length + 1];
        all[0] = "app_id";
        System.arraycopy(labels, 0, all, 1, labels.length);
        return all;
    }

    /** The labels of one meter, with their rewrite rules and limits. */
    private final class Labels {

        private final List<List<Rewrite>> rewrites = new ArrayList<>();
        private final boolean anyRewrites;
        private final List<LabelValues> values = new ArrayList<>();
        private final Set<List<String>> series = ConcurrentHashMap.newKeySet();

        Labels(String metric, String[] names) {
            Map<String, List<Rewrite>> rules = settings.rules().getOrDefault(metric, Map.of());
            for (String name : names) {
                rewrites.add(rules.getOrDefault(name, List.of()));
                values.add(new LabelValues(MAX_VALUES, OTHER));
            }
            this.anyRewrites = !rules.isEmpty();
        }

        String[] of(String[] labelValues) {
            String[] all = new String[labelValues.length + 1];
            all[0] = appId;
            for (int i = 0; i < labelValues.length; i++) {
                String value = anyRewrites ? rewritten(labelValues[i], rewrites.get(i)) : labelValues[i];
                all[i + 1] = values.get(i).of(value);
            }
            if (labelValues.length > 1 && !isTracked(List.of(all))) {
                Arrays.fill(all, 1, all.length, OTHER);
            }
            return all;
        }

        private boolean isTracked(List<String> one) {
            return series.contains(one) || (series.size() < MAX_SERIES && series.add(one));
        }

        private static String rewritten(String value, List<Rewrite> rules) {
            String result = value;
            for (Rewrite rule : rules) {
                result = rule.pattern().matcher(result).replaceAll(Matcher.quoteReplacement(rule.replacement()));
            }
            return result;
        }
    }
}
