package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The keys of {@code cluster.redis}. The keys of one script have the same hash tag. None contains {@code ||}, as the keys of an
 * application's state do.
 */
record ClusterKeyNames(String prefix) {

    static final MetadataField FIELD = MetadataField.string("keyPrefix");

    /** Is in every key, so that a state store can leave them out of its lists. */
    static final String MARK = "{inlay.cluster";

    /** @throws InvalidComponentException if the prefix could change the hash tag, or make a key of state */
    static ClusterKeyNames of(ComponentMetadata metadata) {
        String prefix = Objects.requireNonNullElse(metadata.find(FIELD.name()), "");
        if (!prefix.matches("[\\w.:/-]{0,100}")) {
            throw new InvalidComponentException("metadata field 'keyPrefix' is '" + prefix
                    + "' (expected: up to 100 letters, digits and characters of _.:/-, as shop:)");
        }
        return new ClusterKeyNames(prefix);
    }

    /** A key that all applications share. */
    String shared(String name) {
        return prefix + MARK + "}:" + name;
    }

    /** A key of one application. In a Redis Cluster, each has a slot of its own. */
    String ofApplication(String namespace, String appId, String name) {
        return prefix + MARK + "/" + escape(namespace) + "/" + escape(appId) + "}:" + name;
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
