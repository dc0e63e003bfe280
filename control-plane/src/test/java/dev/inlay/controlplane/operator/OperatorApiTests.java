package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.inlay.protocol.operator.v1.GetConfigurationRequest;
import dev.inlay.protocol.operator.v1.ListComponentsRequest;
import dev.inlay.protocol.operator.v1.ListHTTPEndpointsRequest;
import dev.inlay.protocol.operator.v1.ListMCPServersRequest;
import dev.inlay.protocol.operator.v1.ListSubscriptionsRequest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The methods of the operator's API that return resources, against a mock API server. */
@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class OperatorApiTests {

    KubernetesClient client;
    KubernetesMockServer kubernetes;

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
    void aCallerWithoutACertificateIsRejected() {
        api.caller = null;

        assertRejected("lab", "failed to determine identity");
    }

    @Test
    void aCallerCanOnlyReadItsOwnNamespace() {
        assertRejected("other", "identity does not match requested namespace exp=other got=lab");
        assertRejected("", "identity does not match requested namespace exp= got=lab");
        assertThatThrownBy(() -> api.blocking().listSubscriptions(Empty.getDefaultInstance()))
                .hasMessageContaining("identity does not match requested namespace exp= got=lab");
    }

    @Test
    void componentsInScopeAreListed() {
        api.create(ServedKind.COMPONENT, TestResources.component("for-all", "lab"));
        api.create(ServedKind.COMPONENT, TestResources.component("for-app", "lab", "app"));
        api.create(ServedKind.COMPONENT, TestResources.component("for-other", "lab", "other"));
        api.create(ServedKind.COMPONENT, TestResources.component("elsewhere", "other"));

        await().untilAsserted(() -> assertThat(api.listComponents()).containsExactlyInAnyOrder("for-all", "for-app"));
    }

    @Test
    void subscriptionsInScopeAreListedInTheirLatestVersion() {
        for (String scope : List.of("app", "other")) {
            GenericKubernetesResource subscription =
                    TestResources.resource(ServedKind.SUBSCRIPTION, "of-" + scope, "lab", Map.of("topic", "t"));
            subscription.setAdditionalProperty("scopes", List.of(scope));
            api.create(ServedKind.SUBSCRIPTION, subscription);
        }
        await().until(() -> api.resources.list(ServedKind.SUBSCRIPTION, "lab").size() == 2);

        assertThat(api.blocking()
                        .listSubscriptionsV2(ListSubscriptionsRequest.newBuilder()
                                .setNamespace("lab")
                                .build())
                        .getSubscriptionsList())
                .singleElement()
                .extracting(TestResources::json)
                .extracting(json -> json.get("apiVersion").asText()
                        + json.at("/metadata/name").asText()
                        + json.at("/spec/topic").asText())
                .isEqualTo("dapr.io/v2alpha1of-appt");
    }

    @Test
    void anApplicationGetsNoResourcesAndSecretsOutsideOfItsScope() {
        api.createSecret("key", "k", "c2VjcmV0");
        for (String scope : List.of("app", "other")) {
            endpoint("of-" + scope, "key", scope);
            server("of-" + scope, "key", scope);
        }
        // An invalid resource outside of the caller's scope must not break the list.
        endpoint("broken", "missing", "other");
        await().until(() -> api.resources.list(ServedKind.HTTP_ENDPOINT, "lab").size() == 3
                && api.resources.list(ServedKind.MCP_SERVER, "lab").size() == 2);

        assertThat(api.blocking()
                        .listHTTPEndpoints(ListHTTPEndpointsRequest.newBuilder()
                                .setNamespace("lab")
                                .build())
                        .getHttpEndpointsList())
                .singleElement()
                .satisfies(endpoint ->
                        assertThat(TestResources.json(endpoint).toString()).contains("of-app", "c2VjcmV0"));
        assertThat(api.blocking()
                        .listMCPServers(ListMCPServersRequest.newBuilder()
                                .setNamespace("lab")
                                .build())
                        .getMcpServersList())
                .singleElement()
                .satisfies(server ->
                        assertThat(TestResources.json(server).toString()).contains("of-app", "c2VjcmV0"));
    }

    @Test
    void aSecretCanBeReadWithPermissionToGetOrToList() {
        KubernetesSecretReader secrets = new KubernetesSecretReader(client);
        api.createSecret("key", "k", "c2VjcmV0");
        server("/api/v1/namespaces/lab/secrets/key", 404);
        assertThat(secrets.read("lab", "key")).isNotNull();

        server("/api/v1/secrets?fieldSelector=metadata.namespace%3Dlab%2Cmetadata.name%3Dnone", 403);
        assertThat(secrets.read("lab", "none")).isNull();
    }

    @Test
    void onlyApplicationsWhosePodsUseAConfigurationGetItsSecrets() {
        api.createSecret("key", "k", "c2VjcmV0");
        for (String name : List.of("mine", "others")) {
            api.create(
                    ServedKind.CONFIGURATION,
                    TestResources.resource(
                            ServedKind.CONFIGURATION,
                            name,
                            "lab",
                            Map.of(
                                    "tracing",
                                    Map.of("otel", Map.of("headers", List.of(TestResources.reference("key")))))));
        }
        api.create(
                ServedKind.CONFIGURATION, TestResources.resource(ServedKind.CONFIGURATION, "plain", "lab", Map.of()));
        await().until(() -> api.resources.list(ServedKind.CONFIGURATION, "lab").size() == 3);
        assertThat(TestResources.json(configuration("others")).toString())
                .as("without pods the Configuration of the application is not known")
                .contains("secret");

        api.createPod("mine");

        assertThat(TestResources.json(configuration("mine")).toString()).contains("\"value\":\"secret\"");
        assertThat(TestResources.json(configuration("plain"))
                        .at("/metadata/name")
                        .asText())
                .isEqualTo("plain");
        assertThatThrownBy(() -> configuration("others"))
                .hasMessageStartingWith("PERMISSION_DENIED")
                .hasMessageContaining("expected: annotation dapr.io/config: \"others\"");
    }

    @Test
    void aConfigurationIsReadByName() {
        api.create(
                ServedKind.CONFIGURATION,
                TestResources.resource(ServedKind.CONFIGURATION, "appconfig", "lab", Map.of("a", "b")));

        await().until(() -> api.resources.get(ServedKind.CONFIGURATION, "lab", "appconfig") != null);
        assertThat(TestResources.json(configuration("appconfig")).at("/spec/a").asText())
                .isEqualTo("b");
        assertThatThrownBy(() -> configuration("missing"))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessage("UNKNOWN: error getting configuration lab/missing: configurations.dapr.io \"missing\" not"
                        + " found");
    }

    @Test
    void aKindThatTheClusterDoesNotHaveIsAnEmptyList() {
        assertThat(api.blocking()
                        .listMCPServers(ListMCPServersRequest.newBuilder()
                                .setNamespace("lab")
                                .build())
                        .getMcpServersList())
                .isEmpty();
    }

    @Test
    void aMissingSecretFailsTheList() {
        GenericKubernetesResource component = TestResources.component("c", "lab");
        component.setAdditionalProperty(
                "spec",
                Map.of("metadata", List.of(Map.of("name", "p", "secretKeyRef", Map.of("name", "no", "key", "k")))));
        api.create(ServedKind.COMPONENT, component);

        await().untilAsserted(() -> assertThatThrownBy(api::listComponents)
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("secrets \"no\" not found"));
    }

    private void server(String path, int code) {
        kubernetes
                .expect()
                .get()
                .withPath(path)
                .andReturn(code, new StatusBuilder().withCode(code).build())
                .always();
    }

    private void endpoint(String name, String secret, String scope) {
        GenericKubernetesResource endpoint = TestResources.resource(
                ServedKind.HTTP_ENDPOINT, name, "lab", Map.of("headers", List.of(TestResources.reference(secret))));
        endpoint.setAdditionalProperty("scopes", List.of(scope));
        api.create(ServedKind.HTTP_ENDPOINT, endpoint);
    }

    private void server(String name, String secret, String scope) {
        GenericKubernetesResource server = TestResources.resource(
                ServedKind.MCP_SERVER,
                name,
                "lab",
                Map.of("endpoint", Map.of("sse", Map.of("headers", List.of(TestResources.reference(secret))))));
        server.setAdditionalProperty("scopes", List.of(scope));
        api.create(ServedKind.MCP_SERVER, server);
    }

    private void assertRejected(String namespace, String text) {
        assertThatThrownBy(() -> api.blocking()
                        .listComponents(ListComponentsRequest.newBuilder()
                                .setNamespace(namespace)
                                .build()))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessage("PERMISSION_DENIED: " + text);
    }

    private ByteString configuration(String name) {
        return api.blocking()
                .getConfiguration(GetConfigurationRequest.newBuilder()
                        .setNamespace("lab")
                        .setName(name)
                        .build())
                .getConfiguration();
    }
}
