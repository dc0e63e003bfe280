package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the resources of the kind Component. */
public final class ComponentResources {

    private ComponentResources() {}

    /**
     * The components among these resources, in their order.
     *
     * @throws InvalidManifestException with the faults of all of them
     */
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
    public static ComponentManifest readLeniently(Resource resource) {
        return read(resource, new ArrayList<>());
    }

    private static ComponentManifest read(Resource resource, List<Fault> faults) {
        ManifestFields body = ManifestFields.of(resource.source(), resource.body(), faults);
        if (!body.has("spec")) {
            body.fault("spec", "is missing (expected: a map with type, version and metadata)");
            return ComponentManifest.of(resource.name(), "", "", Map.of(), resource.source());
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
            MetadataItem item = readItem(entry.requiredText("name", "redisHost"), entry);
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
                ComponentManifest.DEFAULT_INIT_TIMEOUT);
    }

    /**
     * Reads an item. If it has several of them, the precedence is Dapr's: value, environment variable, secret.
     *
     * @param name the item's name; faults are added to {@code entry}
     */
    public static MetadataItem readItem(String name, ManifestFields entry) {
        if (entry.raw("value") instanceof SecretValue secret) {
            return new MetadataItem.Secret(name, secret.text(), secret.secretName());
        }
        String value = ScalarText.of(entry.raw("value"));
        String variable = entry.text("envRef");
        if (value.isEmpty() && !variable.isEmpty()) {
            return new MetadataItem.EnvRef(name, variable);
        }
        ManifestFields reference = entry.child("secretKeyRef");
        String key = reference.text("key");
        // Some tools write unused references with an empty name and an empty key.
        boolean isEmpty = key.isEmpty() && ScalarText.of(reference.raw("name")).isEmpty();
        if (entry.has("secretKeyRef") && !isEmpty) {
            String secret = reference.requiredText("name", "redis-secret");
            return new MetadataItem.SecretKeyRef(name, secret, key.isEmpty() ? secret : key);
        }
        return new MetadataItem.Value(name, value);
    }
}
