package dev.inlay.sidecar;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.operator.ControlPlaneOptions;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.sidecar.life.ShutdownLimits;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of the sidecar, checked.
 *
 * @param runtime the options of the runtime, with the internal port
 * @param api the ports of the API
 * @param application the connection to the application; its port is 0 if the application receives no calls
 * @param skippedInitEndpoints the endpoints of the application that are not called at the start
 * @param bindingProbeTimeout how long the application may take to say whether it wants an input binding
 * @param controlPlane the control plane; null if there is none
 * @param placement who places actors
 * @param placementTimeout how long a step of a change of placement may take
 * @param scheduler who keeps jobs and reminders
 * @param writesDaprReminders whether daprd can continue the workflows of this sidecar
 * @param reloadPeriod the interval at which manifests are read again, in addition to watching them
 */
record SidecarOptions(
        RuntimeOptions runtime,
        ApiOptions api,
        AppOptions application,
        Set<InitEndpoint> skippedInitEndpoints,
        Duration bindingProbeTimeout,
        Metrics metrics,
        @Nullable ControlPlaneOptions controlPlane,
        ServiceAddresses placement,
        Duration placementTimeout,
        ServiceAddresses scheduler,
        boolean writesDaprReminders,
        Duration reloadPeriod,
        ShutdownLimits shutdown) {

    /** Whether the sidecar runs in Kubernetes mode. */
    boolean inKubernetes() {
        return controlPlane != null && controlPlane.kubernetes();
    }

    /**
     * The port for metrics.
     *
     * @param port the port; 0 for any free port
     */
    record Metrics(boolean isEnabled, String address, int port) {}
}
