package dev.inlay.component.redis.internal;

import io.lettuce.core.cluster.ClusterClientOptions;

/**
 * Rejects commands for a node whose connection is lost, but lets the first commands for a node wait until its connection is open.
 *
 * <p>Lettuce connects to a node only when it has a command for that node: at the start, after a failover, and when slots move. With
 * {@code REJECT_COMMANDS}, Lettuce 6 lets such a command wait, while Lettuce 7 of Spring Boot 4 rejects it.
 */
final class ClusterOptions extends ClusterClientOptions {

    private static final long serialVersionUID = 1L;

    /** Asks about a connection that is being opened. The endpoint of each node asks about a lost connection. */
    private static final String ROUTER = "io.lettuce.core.cluster.ClusterDistributionChannelWriter";

    ClusterOptions(ClusterClientOptions options) {
        super(options);
    }

    /** Only Lettuce 7 calls this. It is the only setting for both cases, so the caller has to tell them apart. */
    @Override
    public boolean isRejectCommandsWhileDisconnected() {
        return StackWalker.getInstance()
                .walk(frames -> frames.skip(1).limit(1).noneMatch(caller -> ROUTER.equals(caller.getClassName())));
    }
}
