package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The events of invalid resources, against a mock API server. */
@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ResourceCheckerTests {

    KubernetesClient client;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final ProcessReadiness readiness = new ProcessReadiness(TimeSource.system());
    private final SecretResolver secrets = new SecretResolver((namespace, name) -> null);
    private final ResourceValidator validator = new ResourceValidator(secrets);
    private ResourceCache resources;
    private Disposable checking = Disposables.disposed();

    @BeforeEach
    void start() {
        resources = new ResourceCache(client, "", Duration.ZERO, readiness, TimeSource.system());
        readiness.start();
        resources.start();
        await().until(readiness::isReady);
    }

    @AfterEach
    void stop() {
        checking.dispose();
        resources.stop();
        readiness.stop();
        clock.dispose();
    }

    @Test
    void aTypoInAnExistingComponentResultsInAnEventWithASuggestion() {
        client.genericKubernetesResources(ServedKind.COMPONENT.context())
                .resource(component("state.redis"))
                .create();
        await().until(() -> resources.all(ServedKind.COMPONENT).size() == 1);
        TimeSource time = TimeSource.of(clock);
        checking = new ResourceChecker(resources, validator, new EventRecorder(client, time), time).start();

        client.genericKubernetesResources(ServedKind.COMPONENT.context())
                .resource(component("state.redsi"))
                .update();

        await().untilAsserted(() -> {
            clock.advanceTimeBy(Duration.ofSeconds(5));
            assertThat(client.v1().events().inNamespace("lab").list().getItems())
                    .singleElement()
                    .satisfies(event -> {
                        Event warning = (Event) event;
                        assertThat(warning.getType()).isEqualTo("Warning");
                        assertThat(warning.getReason()).isEqualTo("InvalidResource");
                        assertThat(warning.getInvolvedObject().getKind()).isEqualTo("Component");
                        assertThat(warning.getInvolvedObject().getName()).isEqualTo("statestore");
                        assertThat(warning.getMessage())
                                .startsWith("spec.type is 'state.redsi', which is unknown (did you mean state.redis?)");
                    });
        });
    }

    @Test
    void knownAndCustomTypesAreValid() {
        GenericKubernetesResource own = component("state.redsi");
        own.getMetadata().setAnnotations(Map.of("dapr.io/component-container", "{}"));

        assertThat(validator.validate(ServedKind.COMPONENT, own)).isEmpty();
        for (String type : List.of("state.redis", "pubsub.kafka", "middleware.http.bearer", "state.warehouse")) {
            assertThat(validator.validate(ServedKind.COMPONENT, component(type)))
                    .as(type)
                    .isEmpty();
        }
    }

    @Test
    void aMissingSecretIsNamed() {
        GenericKubernetesResource component = component("state.redis");
        component.setAdditionalProperty(
                "spec",
                Map.of(
                        "type",
                        "state.redis",
                        "metadata",
                        List.of(Map.of("name", "redisPassword", "secretKeyRef", Map.of("name", "redis", "key", "k")))));

        assertThat(validator.validate(ServedKind.COMPONENT, component))
                .singleElement()
                .asString()
                .startsWith("secrets \"redis\" not found");
    }

    private static GenericKubernetesResource component(String type) {
        return TestResources.resource(
                ServedKind.COMPONENT,
                "statestore",
                "lab",
                Map.of("type", type, "version", "v1", "metadata", List.of()));
    }
}
