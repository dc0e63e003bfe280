package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.viewer.ControlPlaneState;
import dev.inlay.internal.identity.Pem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Reads the state of the control plane with the rights of a user. Blocks. */
final class ControlPlanePods {

    private static final String ROLE = "dapr.io/control-plane";
    private static final String TRUST_BUNDLE = "dapr-trust-bundle";

    private final KubernetesUser user;
    private final String namespace;

    /** @param namespace that of the control plane */
    ControlPlanePods(KubernetesUser user, String namespace) {
        this.user = user;
        this.namespace = namespace;
    }

    ControlPlaneState read() {
        List<String> problems = new ArrayList<>();
        List<ControlPlaneState.Service> services = new ArrayList<>();
        List<Instant> roots = new ArrayList<>();
        try {
            user.client().pods().inNamespace(namespace).list().getItems().stream()
                    .filter(pod -> annotations(pod).containsKey(ROLE))
                    .map(ControlPlanePods::service)
                    .sorted(Comparator.comparing(ControlPlaneState.Service::pod))
                    .forEach(services::add);
        } catch (KubernetesClientException e) {
            problems.add("You may not see the pods of " + namespace + ".");
        }
        try {
            ConfigMap bundle = user.client()
                    .configMaps()
                    .inNamespace(namespace)
                    .withName(TRUST_BUNDLE)
                    .get();
            String certificates = bundle == null || bundle.getData() == null
                    ? ""
                    : bundle.getData().getOrDefault("ca.crt", "");
            for (X509Certificate root : Pem.certificates(certificates)) {
                roots.add(root.getNotAfter().toInstant());
            }
        } catch (KubernetesClientException e) {
            problems.add("You may not see the root certificates.");
        }
        return new ControlPlaneState(services, roots, String.join(" ", problems));
    }

    private static Map<String, String> annotations(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }

    private static ControlPlaneState.Service service(Pod pod) {
        String image = pod.getSpec().getContainers().get(0).getImage();
        return new ControlPlaneState.Service(
                annotations(pod).getOrDefault(ROLE, ""),
                pod.getMetadata().getName(),
                pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True")),
                image.substring(image.lastIndexOf(':') + 1),
                Instant.parse(pod.getMetadata().getCreationTimestamp()));
    }
}
