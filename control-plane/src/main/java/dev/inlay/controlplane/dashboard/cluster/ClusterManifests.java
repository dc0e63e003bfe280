package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.controlplane.kubernetes.DaprResources;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import dev.inlay.internal.component.ClusterResourceReader;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The manifests in the cluster, read with the rights of a user. Blocks. Thread-safe. */
final class ClusterManifests {

    private static final List<Kind> KINDS = List.of(
            new Kind(ResourceKind.COMPONENT, "components", "v1alpha1"),
            new Kind(ResourceKind.CONFIGURATION, "configurations", "v1alpha1"),
            new Kind(ResourceKind.RESILIENCY, "resiliencies", "v1alpha1"),
            new Kind(ResourceKind.SUBSCRIPTION, "subscriptions", "v2alpha1"));

    /** Open pages ask every second. */
    private static final Duration CACHED = Duration.ofSeconds(5);

    private final KubernetesUser user;
    private final TimeSource time;
    private final Map<String, Namespace> namespaces = new ConcurrentHashMap<>();

    private record Kind(ResourceKind kind, String plural, String version) {}

    private record Manifest(Kind kind, String name, byte[] json) {}

    /** @param problem why some cannot be read; empty if all can */
    private record Namespace(List<Manifest> manifests, String problem, long at) {}

    ClusterManifests(KubernetesUser user, TimeSource time) {
        this.user = user;
        this.time = time;
    }

    /**
     * The manifests that apply to a pod.
     *
     * @param instance that of the pod, perhaps under another name
     */
    AppManifests of(AppPod pod, Instance instance) {
        AppIdentity app = new AppIdentity(pod.instance().appId(), instance.namespace());
        ClusterResourceReader reader = new ClusterResourceReader(app);
        namespaces.values().removeIf(known -> time.since(known.at()).compareTo(CACHED) > 0);
        Namespace namespace = namespaces.computeIfAbsent(instance.namespace(), this::read);
        String problem = namespace.problem();
        List<Resource> resources = new ArrayList<>();
        for (Manifest manifest : namespace.manifests()) {
            if (manifest.kind().kind() == ResourceKind.CONFIGURATION
                    && !manifest.name().equals(pod.configuration())) {
                continue;
            }
            try {
                Resource resource = reader.read(
                                manifest.kind().kind(),
                                "dapr.io/" + manifest.kind().version(),
                                manifest.json())
                        .resource();
                if (resource != null) {
                    resources.add(resource);
                }
            } catch (InvalidManifestException e) {
                problem = Objects.toString(e.getMessage(), "");
            }
        }
        return new AppManifests(instance, resources, problem);
    }

    private Namespace read(String namespace) {
        List<Manifest> manifests = new ArrayList<>();
        String problem = "";
        for (Kind kind : KINDS) {
            try {
                for (GenericKubernetesResource object : user.client()
                        .genericKubernetesResources(
                                DaprResources.definition(kind.kind().toString(), kind.plural(), kind.version()))
                        .inNamespace(namespace)
                        .list()
                        .getItems()) {
                    manifests.add(new Manifest(
                            kind,
                            object.getMetadata().getName(),
                            Serialization.asJson(object).getBytes(StandardCharsets.UTF_8)));
                }
            } catch (KubernetesClientException e) {
                problem =
                        "The " + kind.plural() + " of " + namespace + " cannot be read: " + KubernetesClients.reason(e);
            }
        }
        return new Namespace(manifests, problem, time.nanoTime());
    }
}
