package dev.inlay.component.redis.internal;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.time.TimeSource;
import io.lettuce.core.RedisException;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps all connections of a client on the primary. Lettuce looks for the server only when it connects, so connections to a
 * former primary are closed, those with a blocking read included, and Lettuce reconnects. Thread-safe.
 */
final class PrimaryTracker extends FirstHandler {

    private static final Logger LOG = LoggerFactory.getLogger(PrimaryTracker.class);

    /** While an address still leads to a replica, its connections serve reads for this long. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

    /** A promotion takes about a second. One that is stuck must not take a working primary out of service for minutes. */
    private static final Duration MAX_PROMOTION = Duration.ofSeconds(4);

    private final String address;
    private final TimeSource time;
    private final RateLimit reconnects;
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();

    /** What the Sentinels or a {@link RoleLookup} have announced; null without them. */
    private volatile @Nullable RedisAddress primary;

    /** The server of the connections that are being opened. */
    private volatile @Nullable RedisAddress lookedUp;

    private volatile @Nullable Long promotingSince;

    /**
     * @param next the customizer that is called first
     * @param address the configured address, for messages
     */
    PrimaryTracker(NettyCustomizer next, String address, TimeSource time) {
        super(next);
        this.address = address;
        this.time = time;
        this.reconnects = new RateLimit(RECONNECT_INTERVAL, time);
    }

    /** The server for a new connection; null if none has been announced. */
    @Nullable RedisAddress lookUp() {
        RedisAddress current = primary;
        lookedUp = current;
        return current;
    }

    /**
     * Follows the Sentinels, or the roles of the nodes.
     *
     * @param isPromoting whether a replica is about to replace this primary
     */
    synchronized void follow(RedisAddress announced, boolean isPromoting) {
        RedisAddress former = primary;
        if (!announced.equals(former)) {
            primary = announced;
            if (former != null) {
                LOG.info("The primary of Redis at {} has moved from {} to {}", address, former, announced);
            }
            // Before commands are accepted again.
            channels.forEach(Channel::close);
        }
        if (!isPromoting) {
            promotingSince = null;
        } else if (promotingSince == null) {
            promotingSince = time.nanoTime();
        }
    }

    /**
     * Why no command may be sent now; null if it may. During a promotion the old primary still confirms writes that the
     * new one never gets.
     */
    @Nullable PromotionException rejection() {
        Long since = promotingSince;
        return since != null && time.since(since).compareTo(MAX_PROMOTION) < 0 ? new PromotionException() : null;
    }

    /** Reconnects if a command has failed because its server is a replica. */
    void onFailure(Throwable error) {
        if (RedisFailures.isFromReplica(error) && reconnects.tryAcquire()) {
            LOG.warn("Redis at {} is a read-only replica; reconnecting to find the primary", address);
            channels.forEach(Channel::close);
        }
    }

    @Override
    ChannelHandler create() {
        RedisAddress server = lookedUp;
        return new ChannelInboundHandlerAdapter() {

            @Override
            public void channelActive(ChannelHandlerContext context) {
                channels.add(context.channel());
                context.fireChannelActive();
                // The primary may have moved while this connection was being opened.
                if (!Objects.equals(server, primary)) {
                    context.close();
                }
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                channels.remove(context.channel());
                context.fireChannelInactive();
            }
        };
    }

    /** A command was not sent, because a failover is in progress. */
    static final class PromotionException extends RedisException {

        private static final long serialVersionUID = 1;

        PromotionException() {
            super("a failover is in progress: Sentinel is promoting a replica");
        }
    }
}
