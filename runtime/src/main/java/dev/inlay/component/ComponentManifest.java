package dev.inlay.component;

import dev.inlay.annotation.InternalApi;
import dev.inlay.internal.component.FactoryCatalog;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.ScalarText;
import dev.inlay.internal.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of one component: from a manifest, from properties or from code.
 *
 * @param name the name that applications use
 * @param namespace its namespace; empty if there is none
 * @param type its type, as {@code state.redis}
 * @param version its version, as {@code v1}; empty if there is none
 * @param metadata its metadata, in order
 * @param secretStore {@code auth.secretStore}: the component that holds the secrets of the metadata; empty if there is
 *     none
 * @param scopes the app ids that may use it; empty for all
 * @param ignoreErrors whether the application runs without it if its initialization fails
 * @param initTimeout the limit for its initialization
 * @param source where it was defined
 */
public record ComponentManifest(
        String name,
        String namespace,
        String type,
        String version,
        List<MetadataItem> metadata,
        String secretStore,
        List<String> scopes,
        boolean ignoreErrors,
        Duration initTimeout,
        ResourceSource source) {

    /** Dapr's default for {@code initTimeout}. */
    public static final Duration DEFAULT_INIT_TIMEOUT = Duration.ofSeconds(5);

    public ComponentManifest {
        metadata = List.copyOf(metadata);
        scopes = List.copyOf(scopes);
    }

    /** A component that is not defined in a manifest, with Dapr's defaults for all other values. */
    public static ComponentManifest of(
            String name, String type, String version, Map<String, String> metadata, ResourceSource source) {
        List<MetadataItem> items = new ArrayList<>();
        metadata.forEach((field, value) -> items.add(new MetadataItem.Value(field, value)));
        return new ComponentManifest(
                name, "", type, version, items, "", List.of(), false, DEFAULT_INIT_TIMEOUT, source);
    }

    public ComponentManifest withScopes(List<String> appIds) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, appIds, ignoreErrors, initTimeout, source);
    }

    public ComponentManifest withIgnoreErrors(boolean ignore) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, scopes, ignore, initTimeout, source);
    }

    public ComponentManifest withInitTimeout(Duration timeout) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, scopes, ignoreErrors, timeout, source);
    }

    /** Adds a metadata item that refers to a secret in this store. */
    public ComponentManifest withSecret(String store, MetadataItem.SecretKeyRef reference) {
        return with(store, reference);
    }

    /** Adds a metadata item. */
    @InternalApi
    public ComponentManifest withValue(String field, String value) {
        return with(secretStore, new MetadataItem.Value(field, value));
    }

    private ComponentManifest with(String store, MetadataItem item) {
        List<MetadataItem> items = new ArrayList<>(metadata);
        items.add(item);
        return new ComponentManifest(
                name, namespace, type, version, items, store, scopes, ignoreErrors, initTimeout, source);
    }

    /**
     * The components among these resources, in their order.
     *
     * @throws InvalidManifestException with the faults of all of them
     */
    @InternalApi
    public static List<ComponentManifest> allOf(List<Resource> resources) {
        List<Fault> faults = new ArrayList<>();
        List<ComponentManifest> manifests = resources.stream()
                .filter(resource -> resource.kind() == ResourceKind.COMPONENT)
                .map(resource -> read(resource, faults))
                .toList();
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return manifests;
    }

    /** Reads a component and ignores faults: fields with faults have their defaults. */
    @InternalApi
    public static ComponentManifest readLeniently(Resource resource) {
        return read(resource, new ArrayList<>());
    }

    private static ComponentManifest read(Resource resource, List<Fault> faults) {
        ManifestFields body = ManifestFields.of(resource.source(), resource.body(), faults);
        if (!body.has("spec")) {
            body.fault("spec", "is missing (expected: a map with type, version and metadata)");
            return of(resource.name(), "", "", Map.of(), resource.source());
        }
        ManifestFields spec = body.child("spec");
        return new ComponentManifest(
                resource.name(),
                resource.namespace(),
                spec.requiredText("type", "state.redis"),
                spec.text("version"),
                items(spec),
                body.child("auth").text("secretStore"),
                resource.scopes(),
                spec.flag("ignoreErrors"),
                initTimeout(spec),
                resource.source());
    }

    private static List<MetadataItem> items(ManifestFields spec) {
        Map<String, MetadataItem> items = new LinkedHashMap<>();
        List<MetadataItem> all = new ArrayList<>();
        for (ManifestFields entry : spec.items("metadata")) {
            MetadataItem item = MetadataItem.read(entry.requiredText("name", "redisHost"), entry);
            if (!item.name().isEmpty() && items.put(item.name(), item) != null) {
                entry.fault("name", "'" + item.name() + "' is there twice (expected: once)");
            }
            String fallback = item instanceof MetadataItem.SecretKeyRef ? ScalarText.of(entry.raw("value")) : "";
            if (!fallback.isEmpty()) {
                // As in Dapr, the value beside a reference is used if the secret is missing.
                all.add(new MetadataItem.Value(item.name(), fallback));
            }
        }
        all.addAll(items.values());
        return all;
    }

    private static Duration initTimeout(ManifestFields spec) {
        return spec.parsed(
                "initTimeout",
                text -> {
                    Duration timeout = Durations.parseOrSeconds(text);
                    if (timeout.isNegative() || timeout.isZero()) {
                        throw new IllegalArgumentException("is " + text + " (expected: more than zero, as 5s)");
                    }
                    return timeout;
                },
                DEFAULT_INIT_TIMEOUT);
    }

    /** Whether two manifests are equal except for their source. */
    @InternalApi
public boolean isEquivalentTo(ComponentManifest other) {
        ComponentManifest here = new ComponentManifest(
                other.name,
                other.namespace,
                other.type,
                other.version,
                other.metadata,
                other.secretStore,
                other.scopes,
                other.ignoreErrors,
                other.initTimeout,
                source);
        return equals(here);
    }

    /** Whether this is a secret store. */
    public boolean isSecretStore() {
        return FactoryCatalog.category(type).equals(SecretSource.CATEGORY);
    }

    /** The name with type and version for messages: {@code statestore (state.redis/v1)}. */
    public String displayName() {
        return version.isEmpty() ? name + " (" + type + ")" : name + " (" + type + "/" + version + ")";
    }

    /** The path of a metadata field in the manifest or in the properties, for messages. */
    @InternalApi
public String fieldPath(String field) {
        return source.document() == 0 ? "metadata." + field : "spec.metadata[" + field + "]";
    }
}
