package dev.inlay.internal.component;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads resources as Dapr's operator sends them: the JSON of one object in the cluster.
 *
 * <ul>
 *   <li>{@code kind} and {@code apiVersion} may be missing.
 *   <li>The operator has resolved secret references: the secret's value, in base64, stands beside the reference.
 *   <li>Fields that the cluster maintains, such as {@code status}, are dropped. So two results are equal if the
 *       manifests are.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class ClusterResourceReader {

    private static final TypeRef<Map<String, Object>> OBJECT = new TypeRef<>() {};

    private static final String OF_CLUSTER = " of the cluster";

    private static final Logger LOG = LoggerFactory.getLogger(ResourceLoader.class);

    private final AppIdentity app;

    /**
     * Can read a file, so that {@link #read}, which event loops call, never does.
     *
     * @param app the application; its namespace and app id decide which resources apply
     */
    public ClusterResourceReader(AppIdentity app) {
        this.app = app;
        KnownFields.load();
    }

    /**
     * The result for one object.
     *
     * @param resource its manifest; null if its scopes or namespace exclude the application
     */
    public record Read(String name, @Nullable Resource resource) {}

    /**
     * Reads an object.
     *
     * @param apiVersion the API version if the object has none; as {@code dapr.io/v1alpha1}
     * @throws InvalidManifestException if it is not a valid object of this kind
     */
    public Read read(ResourceKind kind, String apiVersion, byte[] json) {
        List<Fault> faults = new ArrayList<>();
        String location = "a " + kind + " of the cluster";
        Map<String, Object> object = parse(json);
        if (object == null) {
            faults.add(new Fault(ResourceSource.of(location), "", "cannot be read (expected: the JSON of one object)"));
            throw new InvalidManifestException(faults);
        }
        ResourceSource source = new ResourceSource(kind + " '" + nameOf(object) + "'" + OF_CLUSTER, 1);
        Map<String, Object> body = ManifestBody.of(source, manifestOf(object, kind, apiVersion), faults);
        Resource resource = body == null ? null : ResourceLoader.readEnvelope(withSecrets(body), source, faults);
        if (resource == null) {
            throw new InvalidManifestException(faults);
        }
        new KnownFields(source, true, faults, LOG::warn).check(kind.toString(), resource.body());
        return new Read(resource.name(), resource.isFor(app) ? resource : null);
    }

    /** Whether a resource has come through the operator. */
    static boolean isOfCluster(ResourceSource source) {
        return source.location().endsWith(OF_CLUSTER);
    }

    /** Null if it is not valid JSON. The parser's message is dropped because it may contain a secret. */
    private static @Nullable Map<String, Object> parse(byte[] json) {
        try {
            return JsonCodec.standard().decode(json, OBJECT.type());
        } catch (CodecException notJson) {
            return null;
        }
    }

    private static String nameOf(Map<?, ?> object) {
        return object.get("metadata") instanceof Map<?, ?> metadata ? ScalarText.of(metadata.get("name")) : "";
    }

    private static Map<String, Object> manifestOf(Map<?, ?> object, ResourceKind kind, String apiVersion) {
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("apiVersion", apiVersion);
        manifest.put("kind", kind.toString());
        object.forEach((key, value) -> {
            if (value != null && !"status".equals(key)) {
                manifest.put(String.valueOf(key), value);
            }
        });
        if (object.get("metadata") instanceof Map<?, ?> metadata) {
            Map<String, Object> own = new LinkedHashMap<>();
            for (String field : List.of("name", "namespace")) {
                Object value = metadata.get(field);
                if (value != null) {
                    own.put(field, value);
                }
            }
            manifest.put("metadata", own);
        }
        return manifest;
    }

    /**
     * Replaces secret references by the secrets, if the operator has resolved them: it does so only for Kubernetes' own
     * store, and never in Configurations.
     */
    private static Map<String, Object> withSecrets(Map<String, Object> body) {
        String store = body.get("auth") instanceof Map<?, ?> auth ? ScalarText.of(auth.get("secretStore")) : "";
        boolean isResolved = store.isEmpty() || store.equals(ComponentValidator.DEFAULT_SECRET_STORE);
        return isResolved && !ResourceKind.CONFIGURATION.toString().equals(body.get("kind")) ? decodeIn(body) : body;
    }

    private static Map<String, Object> decodeIn(Map<?, ?> part) {
        Map<String, Object> decoded = new LinkedHashMap<>();
        part.forEach((key, value) -> decoded.put(String.valueOf(key), decode(value)));
        String name = secretName(part.get("secretKeyRef"));
        if (part.get("value") instanceof String text && !text.isEmpty() && !name.isEmpty()) {
            byte[] secret = fromBase64(text);
            if (secret != null) {
                decoded.put("value", new SecretValue(new String(secret, StandardCharsets.UTF_8), name));
                decoded.remove("secretKeyRef");
            }
        }
        return decoded;
    }

    private static Object decode(Object value) {
        if (value instanceof Map<?, ?> part) {
            return decodeIn(part);
        }
        return value instanceof List<?> list
                ? list.stream().map(ClusterResourceReader::decode).toList()
                : value;
    }

    /** The name of the secret that is referred to; empty if there is no reference. */
    private static String secretName(@Nullable Object reference) {
        return reference instanceof Map<?, ?> fields ? ScalarText.of(fields.get("name")) : "";
    }

    private static byte @Nullable [] fromBase64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
