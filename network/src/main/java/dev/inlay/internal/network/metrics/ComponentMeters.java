package dev.inlay.internal.network.metrics;

import dev.inlay.internal.telemetry.ComponentObservation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Operations on components, with their own meters for each building block. Thread-safe. */
final class ComponentMeters {

    /** By the name of the metric. */
    private final Map<String, Recorder> recorders = new ConcurrentHashMap<>();

    private final Meters meters;
    private final String namespace;

    /** Records one operation. */
    private interface Recorder {
        void record(String component, String operation, List<String> outcome, double millis);
    }

    ComponentMeters(Meters meters, String namespace) {
        this.meters = meters;
        this.namespace = namespace;
    }

    private Recorder recorder(ComponentObservation.Metric metric) {
        String prefix = "dapr_component_" + metric.name();
        String latencyText = "Time of operations on components, in milliseconds: " + metric.name() + ".";
        if (metric.countsFailuresApart()) {
            return recorderWithFailures(metric, prefix, latencyText);
        }
        boolean hasOperation = !metric.operationLabel().isEmpty();
        String[] names =
                labels("component", "namespace", hasOperation ? metric.operationLabel() : null, metric.outcomeLabels());
        Meters.Count count =
                meters.counter(prefix + "_count", "Operations on components: " + metric.name() + ".", names);
        Meters.Distribution latencies = meters.latency(prefix + "_latencies", latencyText, names);
        return (component, operation, outcome, millis) -> {
            String[] labels = labels(component, namespace, hasOperation ? operation : null, outcome);
            count.increment(labels);
            latencies.record(millis, labels);
        };
    }

    private Recorder recorderWithFailures(ComponentObservation.Metric metric, String prefix, String latencyText) {
        String operationLabel = metric.operationLabel();
        Meters.Count successes = meters.counter(
                prefix + "_success_count",
                "Successful operations: " + metric.name() + ".",
                "namespace",
                operationLabel);
        Meters.Count failures = meters.counter(
                prefix + "_failure_count", "Failed operations: " + metric.name() + ".", "namespace", operationLabel);
        Meters.Distribution latencies = meters.latency(
                prefix + "_latencies",
                latencyText,
                "namespace",
                operationLabel,
                metric.outcomeLabels().get(0));
        return (component, operation, outcome, millis) -> {
            (metric.isSuccess(outcome) ? successes : failures).increment(namespace, operation);
            latencies.record(millis, namespace, operation, outcome.get(0));
        };
    }

    private static String[] labels(
            String component, String namespace, @Nullable String operation, List<String> outcome) {
        int first = operation == null ? 2 : 3;
        String[] labels = new String[first + outcome.size()];
        labels[0] = component;
        labels[1] = namespace;
        if (operation != null) {
            labels[2] = operation;
        }
        for (int i = 0; i < outcome.size(); i++) {
            labels[first + i] = outcome.get(i);
        }
        return labels;
    }

    /** @param outcome the values of the outcome labels */
    void record(
            ComponentObservation observation, String component, String operation, List<String> outcome, double millis) {
        ComponentObservation.Metric metric = observation.metric();
        Recorder known = recorders.get(metric.name());
        (known == null ? recorders.computeIfAbsent(metric.name(), first -> recorder(metric)) : known)
                .record(component, operation, outcome, millis);
    }
}
