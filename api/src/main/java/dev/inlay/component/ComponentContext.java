package dev.inlay.component;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.support.ComponentTexts;
import dev.inlay.time.TimeSource;

/**
 * What a factory needs to create a component.
 *
 * @param name the component's name, as applications use it
 * @param type its type, as {@code state.redis}
 * @param version its version, as {@code v1}
 * @param metadata the manifest's metadata, validated, with templates and secrets resolved
 * @param app the application that uses the component
 * @param time the component's clock
 * @param json converts values to and from JSON
 */
public record ComponentContext(
        String name,
        String type,
        String version,
        ComponentMetadata metadata,
        AppIdentity app,
        TimeSource time,
        JsonCodec json) {

    /**
     * Whether it has this type and version. Case is ignored, and an empty version means {@code v1}, as in manifests.
     */
    public boolean isOf(String otherType, String otherVersion) {
        return type.strip().equalsIgnoreCase(otherType.strip())
                && ComponentTexts.canonical(version).equals(ComponentTexts.canonical(otherVersion));
    }

    /** The name with type and version for messages: {@code statestore (state.redis/v1)}. */
    public String displayName() {
        return version.isEmpty() ? name + " (" + type + ")" : name + " (" + type + "/" + version + ")";
    }
}
