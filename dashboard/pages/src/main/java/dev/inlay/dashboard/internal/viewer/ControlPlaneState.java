package dev.inlay.dashboard.internal.viewer;

import java.time.Instant;
import java.util.List;

/**
 * The control plane of a cluster.
 *
 * @param roots when the root certificates expire; two while sentry replaces one by the other
 * @param problem what the viewer may not see; empty if there is nothing
 */
public record ControlPlaneState(List<Service> services, List<Instant> roots, String problem) {

    /**
     * A pod of the control plane.
     *
     * @param role such as {@code sentry}
     * @param started when the pod was started
     */
    public record Service(String role, String pod, boolean isReady, String version, Instant started) {}
}
