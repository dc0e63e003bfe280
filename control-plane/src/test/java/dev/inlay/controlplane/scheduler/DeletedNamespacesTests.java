package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.scheduler.store.InMemoryJobs;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.testkit.internal.job.TestJobs;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class DeletedNamespacesTests {

    static KubernetesClient client;

    private final JobStore store = new InMemoryJobs().connect(call -> call);

    private void createNamespace(String name) {
        client.namespaces()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    private boolean exists(String key) {
        return store.get(key).blockOptional().isPresent();
    }

    @Test
    void theJobsOfADeletedNamespaceAreDeleted() {
        createNamespace("default");
        createNamespace("default2");
        String job = JobKeys.key("order", TestJobs.ofApp("shop"));
        String reminder = JobKeys.key("expire", TestJobs.ofActor("Cart", "1"));
        var other = TestJobs.ofApp("shop").toBuilder().setNamespace("default2").build();
        store.create(TestJobs.trigger("order", TestJobs.ofApp("shop"), Instant.EPOCH), false, null, true)
                .block();
        store.create(TestJobs.trigger("expire", TestJobs.ofActor("Cart", "1"), Instant.EPOCH), false, null, true)
                .block();
        store.create(TestJobs.trigger("order", other, Instant.EPOCH), false, null, true)
                .block();
        DeletedNamespaces namespaces = new DeletedNamespaces(client, store);
        namespaces.start().toCompletableFuture().join();

        client.namespaces().withName("default").delete();

        await().until(() -> !exists(job) && !exists(reminder));
        assertThat(exists(JobKeys.key("order", other))).isTrue();
        namespaces.stop();
    }
}
