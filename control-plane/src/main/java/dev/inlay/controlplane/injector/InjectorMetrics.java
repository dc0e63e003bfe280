package dev.inlay.controlplane.injector;

import dev.inlay.internal.network.metrics.ProgramMetrics;

/** The counters of the injector, with Dapr's names. Thread-safe. */
final class InjectorMetrics {

    private final ProgramMetrics.Count requests;
    private final ProgramMetrics.Count succeeded;
    private final ProgramMetrics.Count failed;

    InjectorMetrics(ProgramMetrics metrics) {
        this.requests = metrics.counter("dapr_injector_sidecar_injection_requests_total", "Admission reviews of pods.");
        this.succeeded = metrics.counter(
                "dapr_injector_sidecar_injection_succeeded_total",
                "Pods that got a sidecar or the settings of an embedded runtime.",
                "app_id");
        this.failed = metrics.counter(
                "dapr_injector_sidecar_injection_failed_total",
                "Pods that got no runtime, by reason.",
                "app_id",
                "reason");
    }

    void requestReceived() {
        requests.increment();
    }

    void succeeded(String appId) {
        succeeded.increment(appId);
    }

    /**
     * Counts a failure.
     *
     * @param reason one of Dapr's reasons: {@code pod_patch}, {@code patch}, {@code response}, {@code write_response}
     */
    void failed(String appId, String reason) {
        failed.increment(appId, reason);
    }
}
