package dev.inlay.controlplane.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** Creates the resources that the operator's tests store in the mock API server. */
final class TestResources {

    private static final ObjectMapper JSON = new ObjectMapper();

    private TestResources() {}

    static GenericKubernetesResource component(String name, String namespace, String... scopes) {
        GenericKubernetesResource component = resource(
                ServedKind.COMPONENT, name, namespace, Map.of("type", "state.in-memory", "metadata", List.of()));
        if (scopes.length > 0) {
            component.setAdditionalProperty("scopes", List.of(scopes));
        }
        return component;
    }

    static GenericKubernetesResource resource(
            ServedKind kind, String name, String namespace, Map<String, Object> spec) {
        GenericKubernetesResource resource = new GenericKubernetesResourceBuilder()
                .withApiVersion("dapr.io/" + kind.version())
                .withKind(kind.context().getKind())
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .build();
        resource.setAdditionalProperty("spec", spec);
        return resource;
    }

    static Map<String, Object> reference(String secret) {
        return Map.of("name", "authorization", "secretKeyRef", Map.of("name", secret, "key", "k"));
    }

    static JsonNode json(ByteString bytes) {
        try {
            return JSON.readTree(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
