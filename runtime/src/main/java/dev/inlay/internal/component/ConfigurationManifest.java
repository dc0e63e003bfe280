package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The merged Configurations of one application.
 *
 * @param spec the merged {@code spec}: maps are merged field by field; other values are replaced by later
 *     Configurations
 * @param source the last Configuration; faults in the merged {@code spec} are reported there
 * @param nameResolution the name resolver; null for the default
 * @param deniedComponents component types that must not be loaded, as {@code state.redis} or {@code state.redis/v1}
 */
public record ConfigurationManifest(
        Map<String, Object> spec,
        ResourceSource source,
        @Nullable NameResolution nameResolution,
        List<String> deniedComponents) {

    /** The defaults, without any Configuration. */
    public static final ConfigurationManifest EMPTY =
            new ConfigurationManifest(Map.of(), ResourceSource.of("the default Configuration"), null, List.of());

    /**
     * The merged {@code spec}. Each building block reads its own part.
     *
     * @param faults faults are added here
     */
    public ManifestFields fields(List<Fault> faults) {
        return ManifestFields.of(source, Map.of("spec", spec), faults).child("spec");
    }

    /**
     * Whether {@code spec.features} enables a feature.
     *
     * @param name as {@code HotReload}
     * @param byDefault the result if the feature is not listed
     * @param faults faults are added here
     */
    public boolean enables(String name, boolean byDefault, List<Fault> faults) {
        boolean enabled = byDefault;
        for (ManifestFields feature : fields(faults).items("features")) {
            if (feature.requiredText("name", name).equals(name)) {
                enabled = feature.flag("enabled");
            }
        }
        return enabled;
    }

    /**
     * The name resolver of a Configuration.
     *
     * @param component its type without {@code nameresolution.}, as {@code sqlite}
     * @param version as {@code v1}; empty if there is none
     * @param configuration its metadata
     * @param source the Configuration
     */
    public record NameResolution(
            String component, String version, Map<String, String> configuration, ResourceSource source) {

        /** The resolver as a component. Its name is its type: {@code nameresolution.sqlite}. */
        public ComponentManifest asComponent() {
            String type = "nameresolution." + component;
            return ComponentManifest.of(type, type, version, configuration, source);
        }
    }

    /**
     * Merges the Configurations among these resources. Later ones override earlier ones.
     *
     * @throws InvalidManifestException with the faults of all of them
     */
    public static ConfigurationManifest of(List<Resource> resources) {
        List<Fault> faults = new ArrayList<>();
        ConfigurationManifest merged = EMPTY;
        for (Resource resource : resources) {
            if (resource.kind() == ResourceKind.CONFIGURATION) {
                merged = merged.mergedWith(read(resource, faults));
            }
        }
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return merged;
    }

    private static ConfigurationManifest read(Resource resource, List<Fault> faults) {
        ManifestFields spec =
                ManifestFields.of(resource.source(), resource.body(), faults).child("spec");
        return new ConfigurationManifest(
                spec.values(),
                resource.source(),
                nameResolution(spec, resource.source()),
                spec.child("components").texts("deny"));
    }

    private static @Nullable NameResolution nameResolution(ManifestFields spec, ResourceSource source) {
        if (!spec.has("nameResolution")) {
            return null;
        }
        ManifestFields fields = spec.child("nameResolution");
        Map<String, String> configuration = new LinkedHashMap<>();
        fields.child("configuration").values().forEach((key, value) -> configuration.put(key, ScalarText.of(value)));
        return new NameResolution(
                fields.requiredText("component", "sqlite"), fields.text("version"), configuration, source);
    }

    private ConfigurationManifest mergedWith(ConfigurationManifest later) {
        boolean denies = later.spec.get("components") instanceof Map<?, ?> components && components.containsKey("deny");
        return new ConfigurationManifest(
                merge(spec, later.spec),
                later.source,
                later.nameResolution == null ? nameResolution : later.nameResolution,
                denies ? later.deniedComponents : deniedComponents);
    }

    private static Map<String, Object> merge(Map<?, ?> earlier, Map<?, ?> later) {
        Map<String, Object> merged = new LinkedHashMap<>();
        earlier.forEach((key, value) -> merged.put(String.valueOf(key), value));
        later.forEach((key, value) -> merged.merge(
                String.valueOf(key),
                value,
                (old, replacement) -> old instanceof Map<?, ?> oldMap && replacement instanceof Map<?, ?> newMap
                        ? merge(oldMap, newMap)
                        : replacement));
        return Collections.unmodifiableMap(merged);
    }
}
