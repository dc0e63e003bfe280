package dev.inlay.internal.component;

import dev.inlay.component.ResourceSource;
import java.time.Duration;

/** The default components of a cluster. Their init timeout is long although no user has asked for that. */
public final class ClusterDefaults {

    /** The source of their manifests. */
    public static final ResourceSource SOURCE = ResourceSource.of("inlay.cluster.store");

    /** The default of {@code inlay.cluster.init-timeout}. */
    public static final Duration INIT_TIMEOUT = Duration.ofSeconds(30);

    /** How long a refused login is repeated, unless the init timeout was raised. */
    public static final Duration LOGIN_LIMIT = Duration.ofSeconds(7);

    private ClusterDefaults() {}
}
