package dev.inlay.cluster;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.ComponentManifest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How an instance takes part in a cluster.
 *
 * @param store a component of the category {@code cluster}
 * @param lease how long the others wait for an instance that has become silent
 * @param keys the instance's own keys; null for keys from the database
 * @param isClient whether it hosts nothing, and leaves all background work to the others
 */
@InternalApi
public record ClusterSettings(
        ComponentManifest store, Duration lease, @Nullable ClusterKeys keys, boolean isClient) {

    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(5);

    public ClusterSettings(ComponentManifest store, Duration lease, @Nullable ClusterKeys keys) {
        this(store, lease, keys, false);
    }
}
