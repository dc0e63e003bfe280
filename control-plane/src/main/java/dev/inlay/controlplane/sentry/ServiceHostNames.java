package dev.inlay.controlplane.sentry;

import dev.inlay.internal.identity.SpiffeId;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The host names of the control plane's services, for their certificates.
 *
 * @param namespace the namespace of the control plane
 * @param clusterDomain the DNS suffix of the cluster, such as {@code cluster.local}
 */
record ServiceHostNames(String namespace, String clusterDomain) {

    private static final int SCHEDULERS = 3;

    /** The host names of a program; none if it is not a service of the control plane. */
    List<String> of(SpiffeId id) {
        if (!id.namespace().equals(namespace)) {
            return List.of();
        }
        return switch (id.appId()) {
            case "dapr-injector" -> List.of("dapr-sidecar-injector." + namespace + ".svc");
            case "dapr-operator" -> List.of("dapr-webhook." + namespace + ".svc");
            case "dapr-scheduler" ->
                IntStream.range(0, SCHEDULERS)
                        .mapToObj(each -> "dapr-scheduler-server-" + each + ".dapr-scheduler-server." + namespace
                                + ".svc." + clusterDomain)
                        .toList();
            default -> List.of();
        };
    }
}
