package dev.inlay.app;

import java.time.Duration;

/** The limits that all pools of HTTP connections share. */
final class PoolLimits {

    static final int MAX_CONNECTIONS = 1024;

    /** Shorter than the keep-alive timeout of common servers, so that a connection is not used while its server closes it. */
    static final Duration MAX_IDLE = Duration.ofSeconds(15);

    private PoolLimits() {}
}
