package dev.inlay.controlplane.operator;

import dev.inlay.internal.network.metrics.ProgramMetrics;

/** The counters of the operator, with Dapr's names. Thread-safe. */
final class OperatorMetrics {

    private final ProgramMetrics.Count created;
    private final ProgramMetrics.Count updated;

    OperatorMetrics(ProgramMetrics metrics) {
        this.created = metrics.counter(
                "dapr_operator_service_created_total", "Services <app id>-dapr that were created.", "app_id");
        this.updated = metrics.counter(
                "dapr_operator_service_updated_total", "Services <app id>-dapr that were changed.", "app_id");
    }

    void serviceCreated(String appId) {
        created.increment(appId);
    }

    void serviceUpdated(String appId) {
        updated.increment(appId);
    }
}
