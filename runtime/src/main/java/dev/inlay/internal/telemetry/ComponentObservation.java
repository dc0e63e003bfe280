package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ComponentKeys;
import dev.inlay.internal.telemetry.InlayObservation.ComponentSpanKeys;
import dev.inlay.internal.telemetry.InlayObservation.DescribedKey;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observation of operations on the components of one building block, or of the calls that they lead to. The block
 * declares it.
 *
 * @param block the building block, as spans name it
 * @param timer the name of the timer
 * @param metric how Dapr's metrics count the operations
 * @param description one sentence for the reference page
 */
public record ComponentObservation(String block, String timer, Metric metric, String description)
        implements DescribedObservation {

    private static final List<String> SUCCEEDED = List.of("true");
    private static final List<String> FAILED = List.of("false");

    /** Operations that succeed or fail, with the timer {@code inlay.<block>} and Dapr's usual labels. */
    public ComponentObservation(String block, String metric, String description) {
        this(block, "inlay." + block, new Metric(metric, "operation"), description);
    }

    /**
     * Dapr's metrics of the operations.
     *
     * @param name the middle of their names: {@code dapr_component_<name>_count}
     * @param operationLabel the label for the operation, as {@code operation} or {@code topic}; empty for none
     * @param outcomeLabels the labels for the result, as {@code success}
     * @param countsFailuresApart whether there are two counters, {@code …_success_count} and {@code …_failure_count}, and no label
     *     for the component, as for jobs
     */
    public record Metric(
            String name,
            String operationLabel,
            List<String> outcomeLabels,
            Outcome outcome,
            boolean countsFailuresApart) {

        public Metric(String name, String operationLabel, List<String> outcomeLabels, Outcome outcome) {
            this(name, operationLabel, outcomeLabels, outcome, false);
        }

        /** With the label {@code success}, which is {@code true} or {@code false}. */
        public Metric(String name, String operationLabel) {
            this(name, operationLabel, List.of("success"), Metric::success);
        }

        /** The metrics of jobs. */
        public static Metric ofJobs() {
            return new Metric("job", "operation", List.of("success"), Metric::success, true);
        }

        private static List<String> success(@Nullable Object value, @Nullable Throwable error) {
            return error == null ? SUCCEEDED : FAILED;
        }

        /** Whether these are the outcome labels of a success. */
        public boolean isSuccess(List<String> outcome) {
            return outcome.equals(SUCCEEDED);
        }
    }

    /** Names the result of an operation. */
    @FunctionalInterface
    public interface Outcome {

        /** The values of the outcome labels, given the value or the error of the operation. */
        List<String> of(@Nullable Object value, @Nullable Throwable error);
    }

    @Override
    public String getName() {
        return timer;
    }

    @Override
    public String getContextualName() {
        return block + "/<component>/<operation>";
    }

    @Override
    public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
        return ComponentConvention.class;
    }

    @Override
    public DescribedKey[] getLowCardinalityKeyNames() {
        return ComponentKeys.values();
    }

    @Override
    public DescribedKey[] getHighCardinalityKeyNames() {
        return ComponentSpanKeys.values();
    }
}
