package dev.inlay.internal.network.metrics;

import dev.inlay.internal.resiliency.PolicyListener;
import java.util.List;

/** The metrics of resiliency policies. Thread-safe. */
final class PolicyMeters implements PolicyListener {

    private static final List<String> BREAKER_STATES = List.of("closed", "half-open", "open", "unknown");
    private static final String[] LABELS = {"flow_direction", "name", "namespace", "policy", "status", "target"};

    private final Meters.Count loaded;
    private final Meters.Count applied;
    private final Meters.Count activated;
    private final Meters.Value breakerState;

    /** Dapr merges all manifests and labels the metrics with the name of the last one. */
    private volatile Manifest manifest = new Manifest("", "");

    private record Manifest(String name, String namespace) {}

    PolicyMeters(Meters meters) {
        this.loaded = meters.counter(
                "dapr_resiliency_loaded", "Resiliency resources that are in force.", "name", "namespace");
        this.applied = meters.counter("dapr_resiliency_count", "Operations that ran under a policy.", LABELS);
        this.activated = meters.counter(
                "dapr_resiliency_activations_total",
                "Times that a policy acted: a retry, a timeout, or a circuit breaker that changed its state.",
                LABELS);
        this.breakerState = meters.gauge(
                "dapr_resiliency_cb_state",
                "State of a circuit breaker: 0 closed, 1 half-open, 2 open, -1 not known.",
                LABELS);
    }

    @Override
    public void loaded(String name, String namespace) {
        manifest = new Manifest(name, namespace);
        loaded.increment(name, namespace);
    }

    @Override
    public Target target(String target, String flowDirection) {
        return new Target() {
            @Override
            public void applied(Kind kind, String status) {
                applied.increment(labels(kind, status));
                if (kind == Kind.CIRCUIT_BREAKER) {
                    recordState(status);
                }
            }

            @Override
            public void activated(Kind kind, String status) {
                activated.increment(labels(kind, status));
                if (kind == Kind.CIRCUIT_BREAKER) {
                    recordState(status);
                }
            }

            /**
             * A circuit breaker has four series, one for each state; that of the current state is 1. The current state
             * is the one that the last operation found or left, as in Dapr.
             */
            private void recordState(String status) {
                for (String state : BREAKER_STATES) {
                    breakerState.set(state.equals(status) ? 1 : 0, labels(Kind.CIRCUIT_BREAKER, state));
                }
            }

            private String[] labels(Kind kind, String status) {
                Manifest current = manifest;
                return new String[] {flowDirection, current.name(), current.namespace(), kind.text(), status, target};
            }
        };
    }
}
