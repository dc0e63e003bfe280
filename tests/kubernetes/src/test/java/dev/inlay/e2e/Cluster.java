package dev.inlay.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** The Kubernetes cluster that KUBECONFIG refers to. */
final class Cluster implements AutoCloseable {

    /** Long enough to start a dozen pods on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final KubernetesClient client;

    private Cluster(KubernetesClient client) {
        this.client = client;
    }

    /** Connects to the cluster. The test is skipped if KUBECONFIG is not set. */
    static Cluster connect() {
        if (TestSettings.of("KUBECONFIG").isEmpty()) {
            TestSettings.skip("KUBECONFIG", "a cluster with administrator permissions");
        }
        return new Cluster(new KubernetesClientBuilder().build());
    }

    KubernetesClient client() {
        return client;
    }

    /** Starts a condition that ignores exceptions until the timeout. */
    static ConditionFactory eventually() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).ignoreExceptions();
    }

    void createNamespace(String name) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .serverSideApply();
        eventually()
                .until(() -> client.serviceAccounts()
                                .inNamespace(name)
                                .withName("default")
                                .get()
                        != null);
    }

    /** Deletes a namespace and its resources, and waits for the deletion to complete. */
    void deleteNamespace(String name) {
        client.namespaces().withName(name).delete();
        eventually().until(() -> client.namespaces().withName(name).get() == null);
    }

    /** Applies YAML documents in a namespace. */
    void apply(String namespace, String yaml) {
        resources(yaml)
                .forEach(resource -> client.resource(resource)
                        .inNamespace(namespace)
                        .forceConflicts()
                        .serverSideApply());
    }

    /** Applies YAML documents with cluster-scoped resources. */
    void applyToCluster(String yaml) {
        resources(yaml)
                .forEach(resource -> client.resource(resource).forceConflicts().serverSideApply());
    }

    void removeFromCluster(String yaml) {
        resources(yaml).forEach(resource -> client.resource(resource).delete());
    }

    private List<HasMetadata> resources(String yaml) {
        return client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items();
    }

    /** Returns the pods with a label, except those that are being deleted. */
    List<Pod> pods(String namespace, String label, String value) {
        return client.pods().inNamespace(namespace).withLabel(label, value).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    /** Returns the only pod with the label {@code app}. */
    Pod pod(String namespace, String app) {
        List<Pod> pods = pods(namespace, "app", app);
        assertThat(pods).as("pods app=" + app).hasSize(1);
        return pods.get(0);
    }

    /**
     * Waits for pods to become ready.
     *
     * @param count the expected number of pods
     * @param readiness the expected value of kubectl's column READY, such as 2/2
     */
    List<Pod> awaitReady(String namespace, String label, String value, int count, String readiness) {
        eventually()
                .untilAsserted(() -> assertThat(pods(namespace, label, value))
                        .as("pods %s=%s in %s", label, value, namespace)
                        .hasSize(count)
                        .allSatisfy(pod -> assertThat(readiness(pod))
                                .as(() -> pod.getMetadata().getName() + " "
                                        + pod.getStatus().getPhase())
                                .isEqualTo(readiness)));
        return pods(namespace, label, value);
    }

    /** Returns the value of kubectl's column READY: the number of ready containers and native sidecars, and of all. */
    static String readiness(Pod pod) {
        List<String> sidecars = pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .map(container -> container.getName())
                .toList();
        long ready = Stream.concat(
                        pod.getStatus().getContainerStatuses().stream(),
                        pod.getStatus().getInitContainerStatuses().stream()
                                .filter(status -> sidecars.contains(status.getName())))
                .filter(ContainerStatus::getReady)
                .count();
        return ready + "/" + (pod.getSpec().getContainers().size() + sidecars.size());
    }

    /** Returns the number of restarts of each pod in a namespace. */
    Map<String, Integer> restarts(String namespace) {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Cluster::restarts));
    }

    /** Returns the number of container restarts of a pod. */
    static int restarts(Pod pod) {
        return Stream.concat(
                        pod.getStatus().getContainerStatuses().stream(),
                        pod.getStatus().getInitContainerStatuses().stream())
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }

    /** Returns the log of the current run of a container. */
    String log(Pod pod, String container) {
        return client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .inContainer(container)
                .getLog();
    }

    /** Returns the log of the previous run of a container. */
    String previousLog(Pod pod, String container) {
        return client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .inContainer(container)
                .terminated()
                .getLog();
    }

    /** Forwards a local port to a port of a pod. */
    LocalPortForward forward(Pod pod, int port) {
        return client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .portForward(port);
    }

    /** Returns the ports of a Service. */
    List<Integer> ports(String namespace, String service) {
        return client.services().inNamespace(namespace).withName(service).get().getSpec().getPorts().stream()
                .map(ServicePort::getPort)
                .toList();
    }

    /**
     * Creates a service account that may see the pods of its namespace and their logs.
     *
     * @return its token
     */
    String createViewer(String namespace, String name) {
        apply(namespace, manifest("viewer.yaml", Map.of("name", name, "namespace", namespace)));
        return client.serviceAccounts()
                .inNamespace(namespace)
                .withName(name)
                .tokenRequest()
                .getStatus()
                .getToken();
    }

    /** Edits without optimistic locking, which would fail if a controller or a leader writes between the read and the patch. */
    static <T> T edit(Resource<T> resource, UnaryOperator<T> change) {
        return resource.unlock().edit(change);
    }

    void scale(String namespace, String deployment, int replicas) {
        client.apps().deployments().inNamespace(namespace).withName(deployment).scale(replicas);
    }

    /** Adds annotations to the pods of a deployment with one replica, and waits until the old pod has been replaced. */
    void annotate(String namespace, String deployment, Map<String, String> annotations) {
        RollableScalableResource<Deployment> resource =
                client.apps().deployments().inNamespace(namespace).withName(deployment);
        long generation = edit(resource, current -> {
                    current.getSpec()
                            .getTemplate()
                            .getMetadata()
                            .getAnnotations()
                            .putAll(annotations);
                    return current;
                })
                .getMetadata()
                .getGeneration();
        eventually().untilAsserted(() -> {
            DeploymentStatus status = resource.get().getStatus();
            assertThat(status.getObservedGeneration()).isGreaterThanOrEqualTo(generation);
            assertThat(status.getUpdatedReplicas()).isEqualTo(1);
            assertThat(status.getReplicas()).isEqualTo(1);
            assertThat(status.getAvailableReplicas()).isEqualTo(1);
        });
    }

    /** Reads a manifest from the test resources, and replaces placeholders in the form ${name}. */
    static String manifest(String name, Map<String, String> values) {
        try (InputStream file = Cluster.class.getResourceAsStream("/manifests/" + name)) {
            if (file == null) {
                throw new IllegalArgumentException("the manifest " + name + " does not exist");
            }
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            for (Map.Entry<String, String> value : values.entrySet()) {
                text = text.replace("${" + value.getKey() + "}", value.getValue());
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
