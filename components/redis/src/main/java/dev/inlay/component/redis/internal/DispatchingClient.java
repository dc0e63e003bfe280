package dev.inlay.component.redis.internal;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.protocol.CompleteableCommand;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.ClientResources;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A Redis client without Lettuce's blocking API. Lettuce creates that API by reflection over thousands of methods for
 * each connection, which takes most of the time of a start. Its connections follow a {@link PrimaryTracker}.
 */
final class DispatchingClient extends RedisClient {

    private final PrimaryTracker tracker;
    private final Mono<Void> beforeConnect;

    /** @param beforeConnect may tell the tracker the primary */
    DispatchingClient(ClientResources resources, PrimaryTracker tracker, Mono<Void> beforeConnect) {
        super(new DerivedResources(resources, tracker, resources::reconnectDelay), new RedisURI());
        this.tracker = tracker;
        this.beforeConnect = beforeConnect;
    }

    /** Lettuce asks the first Sentinel that responds, which may not know the new primary yet. */
    @Override
    protected Mono<SocketAddress> getSocketAddress(RedisURI uri) {
        return beforeConnect.then(Mono.defer(() -> {
            RedisAddress primary = tracker.lookUp();
            return super.getSocketAddress(primary == null ? uri : RedisURI.create(primary.host(), primary.port()));
        }));
    }

    @Override
    protected <K, V> StatefulRedisConnectionImpl<K, V> newStatefulRedisConnection(
            RedisChannelWriter writer, PushHandler pushHandler, RedisCodec<K, V> codec, Duration timeout) {
        return new DispatchingConnection<>(writer, pushHandler, codec, timeout);
    }

    private final class DispatchingConnection<K, V> extends StatefulRedisConnectionImpl<K, V> {

        DispatchingConnection(
                RedisChannelWriter writer, PushHandler pushHandler, RedisCodec<K, V> codec, Duration timeout) {
            super(writer, pushHandler, codec, timeout);
        }

        @Override
        public <T> RedisCommand<K, V, T> dispatch(RedisCommand<K, V, T> command) {
            return admit(command, tracker.rejection()) ? super.dispatch(command) : command;
        }

        @Override
        public Collection<RedisCommand<K, V, ?>> dispatch(Collection<? extends RedisCommand<K, V, ?>> commands) {
            Throwable rejection = tracker.rejection();
            commands.forEach(command -> admit(command, rejection));
            return rejection == null ? super.dispatch(commands) : List.copyOf(commands);
        }

        /** Whether the command is to be sent. */
        private boolean admit(RedisCommand<K, V, ?> command, @Nullable Throwable rejection) {
            if (rejection != null) {
                command.completeExceptionally(rejection);
            } else if (command instanceof CompleteableCommand<?> observable) {
                observable.onComplete((reply, error) -> {
                    if (error != null) {
                        tracker.onFailure(error);
                    }
                });
            }
            return rejection == null;
        }

        /** Null, because nothing calls {@link #sync()}. */
        @Override
        @SuppressWarnings({"NullAway", "ConstantConditions"})
        protected RedisCommands<K, V> newRedisSyncCommandsImpl() {
            return null;
        }
    }
}
