package dev.inlay.controlplane.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.controlplane.kubernetes.LenientSerialization;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces references to Kubernetes secrets in resources by their values, so that runtimes need no permission to read
 * secrets. The values are base64, which runtimes decode, except in a Configuration, where they are plain text. A
 * reference to a missing key is left as it is. Thread-safe.
 */
final class SecretResolver {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String REFERENCE = "secretKeyRef";

    /** A resource can refer to one large secret thousands of times. A secret has at most 1 MiB. */
    private static final int MAX_RESOLVED = 4 << 20;

    private final SecretReader secrets;

    /** Reads single secrets. */
    interface SecretReader {
        /** A secret; null if it does not exist. Blocks. */
        @Nullable Secret read(String namespace, String name);
    }

    SecretResolver(SecretReader secrets) {
        this.secrets = secrets;
    }

    /**
     * Converts a resource to JSON and resolves its secrets. Blocks.
     *
     * @throws SecretUnavailableException if a secret does not exist, or the secrets are too large together
     */
    ObjectNode resolve(ServedKind kind, GenericKubernetesResource resource) {
        ObjectNode json = toJson(resource);
        Reads reads = new Reads(resource.getMetadata().getNamespace());
        switch (kind) {
            case COMPONENT -> {
                if (isKubernetes(json.at("/auth/secretStore"))) {
                    resolveAll(json.at("/spec/metadata"), reads);
                }
            }
            case HTTP_ENDPOINT -> {
                if (isKubernetes(json.at("/auth/secretStore"))) {
                    resolveAll(json.at("/spec/headers"), reads);
                    for (String item : List.of("certificate", "privateKey", "rootCA")) {
                        resolveOne(json.at("/spec/clientTLS/" + item), reads);
                    }
                }
            }
            case MCP_SERVER -> resolveMcpServer(json, reads);
            case CONFIGURATION -> json.at("/spec/tracing/otel/headers").forEach(header -> resolveToText(header, reads));
            default -> {
                // The other kinds have no references to secrets.
            }
        }
        return json;
    }

    /** Converts a resource to JSON without resolving secrets. */
    static ObjectNode toJson(GenericKubernetesResource resource) {
        ObjectNode json = JSON.valueToTree(resource);
        if (json.remove(LenientSerialization.UNTYPED) != null) {
            json.remove(List.of("apiVersion", "kind"));
        }
        if (json.get("metadata") instanceof ObjectNode metadata) {
            // Managed fields are often larger than the rest of the resource.
            metadata.remove("managedFields");
            if (LenientSerialization.isGeneratedVersion(
                    metadata.path("resourceVersion").asText())) {
                metadata.remove("resourceVersion");
            }
            if (!metadata.has("creationTimestamp")) {
                // Go always writes this field.
                metadata.putNull("creationTimestamp");
            }
        }
        return json;
    }

    /** Whether a Configuration refers to secrets. */
    static boolean refersToSecrets(GenericKubernetesResource configuration) {
        return !toJson(configuration)
                .at("/spec/tracing/otel/headers")
                .findValues(REFERENCE)
                .isEmpty();
    }

    private void resolveMcpServer(ObjectNode json, Reads reads) {
        for (String transport : List.of("streamableHTTP", "sse")) {
            if (isKubernetes(json.at("/spec/endpoint/" + transport + "/auth/secretStore"))) {
                resolveAll(json.at("/spec/endpoint/" + transport + "/headers"), reads);
            }
        }
        resolveAll(json.at("/spec/endpoint/stdio/env"), reads);
    }

    private void resolveAll(JsonNode items, Reads reads) {
        items.forEach(item -> resolveOne(item, reads));
    }

    private void resolveOne(JsonNode item, Reads reads) {
        String name = item.at("/" + REFERENCE + "/name").asText();
        if (name.isEmpty() || !(item instanceof ObjectNode object)) {
            return;
        }
        String key = item.at("/" + REFERENCE + "/key").asText();
        String value = reads.value(name, key.isEmpty() ? name : key);
        if (value != null) {
            object.put("value", value);
        }
    }

    private void resolveToText(JsonNode item, Reads reads) {
        String name = item.at("/" + REFERENCE + "/name").asText();
        if (name.isEmpty() || !(item instanceof ObjectNode object)) {
            return;
        }
        String key = item.at("/" + REFERENCE + "/key").asText();
        if (key.isEmpty()) {
            throw new SecretUnavailableException("header '" + item.path("name").asText() + "' refers to secret '" + name
                    + "' without a key (expected: secretKeyRef with name and key)");
        }
        String value = reads.value(name, key);
        if (value != null) {
            object.put("value", new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        }
    }

    /** The reads for one resource. */
    private final class Reads {
        private final String namespace;
        private long size;

        Reads(String namespace) {
            this.namespace = namespace;
        }

        @Nullable String value(String name, String key) {
            String value = data(namespace, name).get(key);
            size += value == null ? 0 : value.length();
            if (size > MAX_RESOLVED) {
                throw new SecretUnavailableException("with secret \"" + name + "\" the resource refers to more than "
                        + MAX_RESOLVED + " bytes of secrets (expected: less; refer to fewer or smaller ones)");
            }
            return value;
        }
    }

    private Map<String, String> data(String namespace, String name) {
        Secret secret = secrets.read(namespace, name);
        if (secret == null) {
            throw new SecretUnavailableException("secrets \"" + name
                    + "\" not found (expected: a secret of that name in" + " namespace '" + namespace + "')");
        }
        return secret.getData() == null ? Map.of() : secret.getData();
    }

    private static boolean isKubernetes(JsonNode store) {
        return store.asText().isEmpty() || store.asText().equals("kubernetes");
    }

    /** The secrets of a resource cannot be resolved. The message contains no secret value. */
    static final class SecretUnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        SecretUnavailableException(String message) {
            super(message);
        }
    }
}
