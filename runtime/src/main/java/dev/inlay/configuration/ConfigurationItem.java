package dev.inlay.configuration;

import java.util.Map;

/**
 * The value of a key in a configuration store.
 *
 * @param version empty if the item has none
 * @param metadata what the store keeps beside the value
 */
public record ConfigurationItem(String value, String version, Map<String, String> metadata) {

    /** Stands for a deleted key in the changes of a subscription. As in Dapr, it is the item whose parts are all empty. */
    public static final ConfigurationItem DELETED = of("");

    public ConfigurationItem {
        metadata = Map.copyOf(metadata);
    }

    /** An item without version and metadata. */
    public static ConfigurationItem of(String value) {
        return new ConfigurationItem(value, "", Map.of());
    }

    /** Whether this is {@link #DELETED}. */
    public boolean isDeleted() {
        return equals(DELETED);
    }

    /** Leaves out the value, which may be confidential. */
    @Override
    public String toString() {
        return isDeleted() ? "deleted" : value.length() + " characters, version '" + version + "'";
    }
}
