package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.kubernetes.LenientSerialization;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * References to secrets in resources are resolved. The secret {@code redis} has the keys {@code redis} and {@code
 * password}.
 */
class SecretResolverTests {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final SecretResolver resolver =
            new SecretResolver((namespace, name) -> name.equals("redis") && namespace.equals("lab")
                    ? new SecretBuilder()
                            .withData(Map.of("password", "cHc=", "redis", "cmVkaXM="))
                            .build()
                    : null);

    @Test
    void aReferenceOfAComponentGetsTheValueAsBase64() {
        JsonNode metadata = resolve(ServedKind.COMPONENT, """
                        {"metadata":{"name":"c","namespace":"lab"},"spec":{"metadata":[
                          {"name":"redisHost","value":"h"},
                          {"name":"redisPassword","secretKeyRef":{"name":"redis","key":"password"}},
                          {"name":"byName","secretKeyRef":{"name":"redis"}},
                          {"name":"noSuchKey","secretKeyRef":{"name":"redis","key":"other"}}]}}""").at("/spec/metadata");

        assertThat(metadata.at("/0/value").asText()).isEqualTo("h");
        assertThat(metadata.at("/1/value").asText()).isEqualTo("cHc=");
        assertThat(metadata.at("/1/secretKeyRef/name").asText()).isEqualTo("redis");
        assertThat(metadata.at("/2/value").asText()).isEqualTo("cmVkaXM=");
        assertThat(metadata.at("/3").has("value")).isFalse();
    }

    @Test
    void aReferenceToAnotherStoreIsNotResolved() {
        JsonNode resolved = resolve(ServedKind.COMPONENT, """
                {"metadata":{"name":"c","namespace":"lab"},"auth":{"secretStore":"vault"},
                 "spec":{"metadata":[{"name":"p","secretKeyRef":{"name":"missing"}}]}}""");

        assertThat(resolved.at("/spec/metadata/0").has("value")).isFalse();
    }

    @Test
    void manyReferencesToOneLargeSecretAreRefused() throws IOException {
        String large = "A".repeat(1 << 20);
        SecretResolver secrets = new SecretResolver((namespace, name) ->
                new SecretBuilder().withData(Map.of("big", large)).build());
        String items = String.join(",", Collections.nCopies(1_000, "{\"secretKeyRef\":{\"name\":\"big\"}}"));
        GenericKubernetesResource component = JSON.readValue(
                "{\"metadata\":{\"name\":\"c\",\"namespace\":\"lab\"},\"spec\":{\"metadata\":[" + items + "]}}",
                GenericKubernetesResource.class);

        assertThatThrownBy(() -> secrets.resolve(ServedKind.COMPONENT, component))
                .hasMessageContaining("more than 4194304 bytes of secrets");
    }

    @Test
    void aMissingSecretIsAnError() {
        assertThatThrownBy(() -> resolve(ServedKind.COMPONENT, """
                {"metadata":{"name":"c","namespace":"lab"},"auth":{"secretStore":"kubernetes"},
                 "spec":{"metadata":[{"name":"p","secretKeyRef":{"name":"missing"}}]}}"""))
                .hasMessageStartingWith("secrets \"missing\" not found");
    }

    @Test
    void secretsInHeadersAndTlsOfEndpointsAreResolved() {
        JsonNode resolved = resolve(ServedKind.HTTP_ENDPOINT, """
                {"metadata":{"name":"e","namespace":"lab"},"spec":{
                  "headers":[{"name":"Authorization","secretKeyRef":{"name":"redis","key":"password"}}],
                  "clientTLS":{"privateKey":{"secretKeyRef":{"name":"redis","key":"password"}},
                               "rootCA":{"value":"literal"}}}}""");

        assertThat(resolved.at("/spec/headers/0/value").asText()).isEqualTo("cHc=");
        assertThat(resolved.at("/spec/clientTLS/privateKey/value").asText()).isEqualTo("cHc=");
        assertThat(resolved.at("/spec/clientTLS/rootCA/value").asText()).isEqualTo("literal");
    }

    @Test
    void secretsInTracingHeadersAreResolvedToPlainText() {
        JsonNode resolved = resolve(ServedKind.CONFIGURATION, """
                {"metadata":{"name":"x","namespace":"lab"},"spec":{"tracing":{"otel":{"headers":[
                  {"name":"token","secretKeyRef":{"name":"redis","key":"password"}}]}}}}""");

        assertThat(resolved.at("/spec/tracing/otel/headers/0/value").asText()).isEqualTo("pw");
        assertThatThrownBy(() -> resolve(ServedKind.CONFIGURATION, """
                {"metadata":{"name":"x","namespace":"lab"},"spec":{"tracing":{"otel":{"headers":[
                  {"name":"token","secretKeyRef":{"name":"redis"}}]}}}}""")).hasMessageContaining("without a key");
    }

    @Test
    void secretsInHeadersAndEnvironmentOfMcpServersAreResolved() {
        JsonNode resolved = resolve(ServedKind.MCP_SERVER, """
                {"metadata":{"name":"m","namespace":"lab"},"spec":{"endpoint":{
                  "streamableHTTP":{"headers":[{"name":"a","secretKeyRef":{"name":"redis","key":"password"}}]},
                  "stdio":{"env":[{"name":"b","secretKeyRef":{"name":"redis","key":"password"}}]}}}}""");

        assertThat(resolved.findValuesAsText("value")).containsExactly("cHc=", "cHc=");
    }

    @Test
    void theConditionsOfAnAccessPolicyArePassedOn() {
        JsonNode resolved = resolve(ServedKind.WORKFLOW_ACCESS_POLICY, """
                {"metadata":{"name":"p","namespace":"lab"},"spec":{"rules":[{"activities":[
                  {"name":"ship","requires":[{"appID":"shop","eventType":"event.raised","name":"paid"}]}]}]}}""");

        JsonNode condition = resolved.at("/spec/rules/0/activities/0/requires/0");
        assertThat(condition.path("name").asText()).isEqualTo("paid");
    }

    @Test
    void managedFieldsAreRemoved() {
        JsonNode resolved = resolve(ServedKind.RESILIENCY, """
                {"metadata":{"name":"r","namespace":"lab","managedFields":[{"manager":"kubectl"}]},"spec":{}}""");

        assertThat(resolved.get("metadata").has("managedFields")).isFalse();
    }

    @Test
    void kindAndVersionAreOnlySentIfTheApiServerHasSentThem() {
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setMetadata(new ObjectMeta());
        resource.setApiVersion("dapr.io/v1alpha1");
        resource.setKind("Component");
        assertThat(SecretResolver.toJson(resource).get("kind").asText()).isEqualTo("Component");

        resource.setAdditionalProperty(LenientSerialization.UNTYPED, true);

        assertThat(SecretResolver.toJson(resource).fieldNames()).toIterable().containsExactly("metadata");
    }

    private JsonNode resolve(ServedKind kind, String json) {
        try {
            return resolver.resolve(kind, JSON.readValue(json, GenericKubernetesResource.class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
