package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Services that the controllers create, against a mock API server. */
@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ServiceControllersTests {

    KubernetesClient client;

    private final ProgramMetrics metrics = new ProgramMetrics();
    private @Nullable ServiceControllers controllers;

    @AfterEach
    void stop() {
        if (controllers != null) {
            controllers.stop();
        }
    }

    @Test
    void aDeploymentGetsTheServiceThatDaprCreates() {
        start();
        client.resource(deployment(Map.of("dapr.io/enabled", "true", "dapr.io/app-id", "nodeapp")))
                .create();

        await().until(() -> service("nodeapp-dapr") != null);
        Service service = service("nodeapp-dapr");
        assertThat(service.getMetadata().getLabels()).isEqualTo(Map.of("dapr.io/enabled", "true"));
        assertThat(service.getMetadata().getAnnotations())
                .isEqualTo(Map.of(
                        "dapr.io/app-id", "nodeapp",
                        "prometheus.io/probe", "true",
                        "prometheus.io/scrape", "true",
                        "prometheus.io/port", "9090",
                        "prometheus.io/path", "/"));
        assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(service.getSpec().getSelector()).isEqualTo(Map.of("app", "node"));
        assertThat(service.getSpec().getPorts())
                .extracting(ServiceControllersTests::text)
                .containsExactly(
                        "dapr-http TCP 80 3500",
                        "dapr-grpc TCP 50001 50001",
                        "dapr-internal TCP 50002 50002",
                        "dapr-metrics TCP 9090 9090");
        OwnerReference owner = service.getMetadata().getOwnerReferences().get(0);
        assertThat(owner.getKind()).isEqualTo("Deployment");
        assertThat(owner.getController()).isTrue();
        assertThat(owner.getBlockOwnerDeletion()).isTrue();
        assertThat(metrics.scrape()).contains("dapr_operator_service_created_total{app_id=\"nodeapp\"} 1\n");
    }

    @Test
    void theServiceIsUpdatedWhenTheAnnotationsChange() {
        start();
        client.resource(deployment(Map.of("dapr.io/enabled", "true", "dapr.io/app-id", "nodeapp")))
                .create();
        await().until(() -> service("nodeapp-dapr") != null);

        client.resource(deployment(Map.of(
                        "dapr.io/enabled", "true",
                        "dapr.io/app-id", "nodeapp",
                        "dapr.io/metrics-port", "9999",
                        "dapr.io/enable-metrics", "false",
                        "dapr.io/sidecar-svc-annotations", "team=orders, prometheus.io/port=1")))
                .update();

        await().until(() ->
                text(service("nodeapp-dapr").getSpec().getPorts().get(3)).equals("dapr-metrics TCP 9999 9999"));
        assertThat(service("nodeapp-dapr").getMetadata().getAnnotations())
                .isEqualTo(Map.of("dapr.io/app-id", "nodeapp", "team", "orders"));
        assertThat(metrics.scrape()).contains("dapr_operator_service_updated_total{app_id=\"nodeapp\"} 1\n");
    }

    @Test
    void aStatefulSetGetsAService() {
        start();
        client.resource(new StatefulSetBuilder()
                        .withNewMetadata()
                        .withName("set")
                        .withNamespace("lab")
                        .endMetadata()
                        .withNewSpec()
                        .withNewSelector()
                        .addToMatchLabels("app", "set")
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToAnnotations("dapr.io/enabled", "on")
                        .addToAnnotations("dapr.io/app-id", "set")
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();

        await().until(() -> service("set-dapr") != null);
        assertThat(service("set-dapr").getMetadata().getOwnerReferences().get(0).getKind())
                .isEqualTo("StatefulSet");
    }

    @Test
    void anInvalidAppIdResultsInAnEventOfTheDeployment() {
        start();
        client.resource(deployment(Map.of("dapr.io/enabled", "true", "dapr.io/app-id", "Node.App")))
                .create();

        await().until(() -> !events().isEmpty());
        Event event = events().get(0);
        assertThat(event.getType()).isEqualTo("Warning");
        assertThat(event.getReason()).isEqualTo("InvalidAnnotation");
        assertThat(event.getMessage()).startsWith("invalid app id (input: 'Node.App'");
        assertThat(event.getInvolvedObject().getKind()).isEqualTo("Deployment");
        assertThat(event.getInvolvedObject().getName()).isEqualTo("node");
        assertThat(client.services().inNamespace("lab").list().getItems()).isEmpty();
    }

    @Test
    void aRepeatedErrorIncreasesTheCountOfTheEvent() {
        ServiceReconciler reconciler = new ServiceReconciler(
                client, new EventRecorder(client, TimeSource.system()), new OperatorMetrics(metrics));
        Workload invalid = read(deployment(Map.of("dapr.io/enabled", "true", "dapr.io/app-id", "")));

        reconciler.reconcile(invalid);
        reconciler.reconcile(invalid);

        assertThat(events()).hasSize(1);
        assertThat(events().get(0).getCount()).isEqualTo(2);
    }

    @Test
    void aWorkloadWithoutARuntimeGetsNoService() {
        ServiceReconciler reconciler = new ServiceReconciler(
                client, new EventRecorder(client, TimeSource.system()), new OperatorMetrics(metrics));

        reconciler.reconcile(read(deployment(Map.of("dapr.io/app-id", "nodeapp"))));

        assertThat(client.services().inNamespace("lab").list().getItems()).isEmpty();
        assertThat(events()).isEmpty();
    }

    @Test
    void onlyTheNeededFieldsOfAWorkloadAreKept() {
        Deployment large = new DeploymentBuilder(
                        deployment(Map.of("dapr.io/enabled", "true", "notes", "x".repeat(9999))))
                .editMetadata()
                .withUid("42")
                .addToAnnotations("kubectl.kubernetes.io/last-applied-configuration", "x".repeat(9999))
                .addNewManagedField()
                .withManager("x".repeat(9999))
                .endManagedField()
                .endMetadata()
                .editSpec()
                .editTemplate()
                .withNewSpec()
                .addNewContainer()
                .withImage("x".repeat(9999))
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();

        Workload kept = read(large);

        assertThat(kept.getMetadata().getUid()).isEqualTo("42");
        assertThat(kept.podAnnotations()).isEqualTo(Map.of("dapr.io/enabled", "true"));
        assertThat(kept.podLabels()).isEqualTo(Map.of("app", "node"));
        assertThat(client.getKubernetesSerialization().asJson(kept)).hasSizeLessThan(400);
    }

    private Workload read(Deployment deployment) {
        return client.getKubernetesSerialization().convertValue(deployment, Workload.OfDeployment.class);
    }

    private void start() {
        controllers = new ServiceControllers(
                client, "", false, new EventRecorder(client, TimeSource.system()), new OperatorMetrics(metrics));
        controllers.start();
    }

    private Service service(String name) {
        return client.services().inNamespace("lab").withName(name).get();
    }

    private List<Event> events() {
        return client.v1().events().inNamespace("lab").list().getItems();
    }

    private static String text(ServicePort port) {
        return port.getName() + " " + port.getProtocol() + " " + port.getPort() + " "
                + port.getTargetPort().getIntVal();
    }

    private static Deployment deployment(Map<String, String> annotations) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("node")
                .withNamespace("lab")
                .endMetadata()
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels("app", "node")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build();
    }
}
