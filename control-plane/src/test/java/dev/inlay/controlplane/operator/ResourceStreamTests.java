package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.controlplane.operator.ResourceStream.TooSlowException;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Streams to slow readers and other namespaces. */
@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ResourceStreamTests {

    KubernetesClient client;

    @Test
    void theStreamEndsWhenMoreThanTenChangesAreWaiting() {
        ResourceCache resources = new ResourceCache(
                client, "", Duration.ZERO, new ProcessReadiness(TimeSource.system()), TimeSource.system());
        ResourceStream stream = new ResourceStream("lab", "app", all -> true);
        AtomicInteger listenersAtEnd = new AtomicInteger(-1);
        Flux<VisibleChange> changes = stream.of(resources, ServedKind.COMPONENT, (kind, change) -> change)
                .doOnError(error -> listenersAtEnd.set(resources.listenerCount(ServedKind.COMPONENT)));

        StepVerifier.create(changes, 0)
                .then(() -> {
                    assertThat(resources.listenerCount(ServedKind.COMPONENT)).isEqualTo(1);
                    // One change is prefetched and ten are buffered, so further changes overflow the buffer.
                    IntStream.range(0, 30).forEach(number -> stream.created(component("c" + number)));
                })
                .thenRequest(100)
                .thenConsumeWhile(change -> true)
                .expectError(TooSlowException.class)
                .verify(Duration.ofSeconds(10));

        assertThat(listenersAtEnd).hasValue(0);
    }

    @Test
    void changesInOtherNamespacesAreNotStreamed() {
        ResourceCache resources = new ResourceCache(
                client, "", Duration.ZERO, new ProcessReadiness(TimeSource.system()), TimeSource.system());
        ResourceStream stream = new ResourceStream("other", "app", all -> true);

        StepVerifier.create(stream.of(resources, ServedKind.COMPONENT, (kind, change) -> change))
                .then(() -> stream.created(component("c")))
                .thenCancel()
                .verify(Duration.ofSeconds(10));
    }

    private static GenericKubernetesResource component(String name) {
        return new GenericKubernetesResourceBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("lab")
                .withResourceVersion("1")
                .endMetadata()
                .build();
    }
}
