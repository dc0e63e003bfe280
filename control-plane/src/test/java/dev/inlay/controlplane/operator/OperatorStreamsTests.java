package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.protocol.operator.v1.ComponentUpdateEvent;
import dev.inlay.protocol.operator.v1.ComponentUpdateRequest;
import dev.inlay.protocol.operator.v1.ConfigurationUpdateEvent;
import dev.inlay.protocol.operator.v1.ConfigurationUpdateRequest;
import dev.inlay.protocol.operator.v1.OperatorGrpc;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.grpc.Context;
import io.grpc.Status;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The streams of resource changes, against a mock API server. */
@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class OperatorStreamsTests {

    KubernetesClient client;

    private OperatorApi api;

    @BeforeEach
    void start() throws IOException {
        api = new OperatorApi(client);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void onlyChangesAreStreamedNotExistingResources() {
        api.create(ServedKind.COMPONENT, TestResources.component("before", "lab"));
        await().until(() -> api.listComponents().contains("before"));
        CollectedMessages<ComponentUpdateEvent> stream = componentUpdates();

        api.create(ServedKind.COMPONENT, TestResources.component("c", "lab"));
        api.update(TestResources.component("c", "lab", "app"));
        api.update(TestResources.component("c", "lab", "other"));
        api.update(TestResources.component("c", "lab", "other", "app"));
        client.genericKubernetesResources(ServedKind.COMPONENT.context())
                .inNamespace("lab")
                .withName("c")
                .delete();
        api.create(ServedKind.COMPONENT, TestResources.component("of-other", "lab", "other"));
        api.create(ServedKind.COMPONENT, TestResources.component("last", "lab"));

        await().untilAsserted(() -> assertThat(stream.events)
                .extracting(event -> event.getType() + " "
                        + TestResources.json(event.getComponent())
                                .at("/metadata/name")
                                .asText())
                .containsExactly("CREATED c", "UPDATED c", "DELETED c", "CREATED c", "DELETED c", "CREATED last"));
    }

    @Test
    void onlyTheConfigurationOfTheCallersPodsIsStreamed() {
        api.createPod("mine");
        CollectedMessages<ConfigurationUpdateEvent> stream = new CollectedMessages<>();
        OperatorGrpc.newStub(api.channel)
                .configurationUpdate(
                        ConfigurationUpdateRequest.newBuilder()
                                .setNamespace("lab")
                                .build(),
                        stream);
        await().until(() -> api.resources.listenerCount(ServedKind.CONFIGURATION) == 1);

        api.create(
                ServedKind.CONFIGURATION, TestResources.resource(ServedKind.CONFIGURATION, "others", "lab", Map.of()));
        api.create(ServedKind.CONFIGURATION, TestResources.resource(ServedKind.CONFIGURATION, "mine", "lab", Map.of()));

        await().untilAsserted(() -> assertThat(stream.events)
                .extracting(event -> TestResources.json(event.getConfiguration())
                        .at("/metadata/name")
                        .asText())
                .containsExactly("mine"));
    }

    @Test
    void streamsEndWhenTheOperatorShutsDown() {
        CollectedMessages<ComponentUpdateEvent> stream = componentUpdates();

        api.service.shutDown();

        await().until(() -> stream.error != null);
        assertThat(Status.fromThrowable(stream.error).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(stream.error).hasMessageContaining("operator is shutting down");
        assertThatThrownBy(api::listComponents).hasMessageContaining("operator is shutting down");
    }

    @Test
    void aCancelledStreamRemovesItsListener() {
        Context.CancellableContext call = Context.current().withCancellation();
        call.run(this::componentUpdates);

        call.cancel(null);

        await().until(() -> api.resources.listenerCount(ServedKind.COMPONENT) == 0);
    }

    private CollectedMessages<ComponentUpdateEvent> componentUpdates() {
        CollectedMessages<ComponentUpdateEvent> stream = new CollectedMessages<>();
        OperatorGrpc.newStub(api.channel)
                .componentUpdate(
                        ComponentUpdateRequest.newBuilder().setNamespace("lab").build(), stream);
        await().until(() -> api.resources.listenerCount(ServedKind.COMPONENT) == 1);
        return stream;
    }
}
