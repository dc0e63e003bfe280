package dev.inlay.configuration;

import java.util.Map;

/**
 * The value of one key in a configuration store, with its version and metadata.
 *
 * @param value the value
 * @param version the version that the store reports, or an empty string if the item has none
 * @param metadata further information that the store keeps with the value
 */
public record ConfigurationItem(String value, String version, Map<String, String> metadata) {

    /**
     * The item that stands for a deleted key in the changes of a subscription. Its value, version and metadata are all
     * empty, so it is equal to an item that merely has an empty value.
     */
    public static final ConfigurationItem DELETED = of("");

    /**
     * Creates an item with a copy of the metadata.
     *
     * @param value the value
     * @param version the version that the store reports, or an empty string if the item has none
     * @param metadata further information that the store keeps with the value
     */
    public ConfigurationItem {
        metadata = Map.copyOf(metadata);
    }

    /**
     * Creates an item that has no version and no metadata.
     *
     * @param value the value
     * @return the item
     */
    public static ConfigurationItem of(String value) {
        return new ConfigurationItem(value, "", Map.of());
    }

    /** {@return whether this item is equal to {@link #DELETED}} */
    public boolean isDeleted() {
        return equals(DELETED);
    }

    /** {@return a description that leaves out the value, because the value may be confidential} */
    @Override
    public String toString() {
        return isDeleted() ? "deleted" : value.length() + " characters, version '" + version + "'";
    }
}
