package dev.inlay.e2e;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.stream.Stream;

/** Finds the sidecar of a pod, which is a container or a native sidecar (an init container). */
final class Sidecars {

    static final String NAME = "daprd";

    private Sidecars() {}

    static Container of(Pod pod) {
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .filter(container -> container.getName().equals(NAME))
                .findFirst()
                .orElseThrow(() -> new AssertionError(pod.getMetadata().getName() + " has no container " + NAME));
    }

    static String log(Cluster cluster, Pod pod) {
        return cluster.log(pod, NAME);
    }

    /** Returns the log of the sidecar's previous run, if there was one, and of its current run. */
    static String logWithPrevious(Cluster cluster, Pod pod) {
        String previous = Cluster.restarts(pod) == 0 ? "" : previousLog(cluster, pod);
        return previous + log(cluster, pod);
    }

    private static String previousLog(Cluster cluster, Pod pod) {
        try {
            return cluster.previousLog(pod, NAME);
        } catch (KubernetesClientException deleted) {
            return "";
        }
    }
}
