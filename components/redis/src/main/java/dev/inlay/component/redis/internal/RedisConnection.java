package dev.inlay.component.redis.internal;

import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.MasterReplica;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.time.TimeSource;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.Consumer;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanStream;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.UnblockType;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisServerAsyncCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * An open connection to a Redis server, cluster or Sentinel installation, with its client. All operations share it, and
 * replies arrive in the order of the commands. Results are emitted on the event loop of the connection.
 *
 * <p>Without connection, commands fail immediately. Lettuce reconnects automatically. After a failover, {@link
 * PrimaryTracker} or, in a cluster, {@link TopologyRefresh} leads it to the new primary.
 */
final class RedisConnection {

    /** Keys are UTF-8 text, values are bytes. */
    static final RedisCodec<String, byte[]> CODEC = RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);

    /** Ends a command whose subscriber has cancelled, so that it is not sent any more. */
    private static final Throwable CANCELLED = new CancellationException("the subscriber has left");

    private static final long SHUTDOWN_LIMIT_MILLIS = 2_000;

    /** Lettuce uses its event loop until shortly after the shutdown of the client. */
    private static final long SHARED_QUIET_MILLIS = 100;

    /** Never exists, so that a write to it has no effect. */
    private static final String PROBED_KEY = "inlay:health";

    private final AbstractRedisClient client;
    private final StatefulConnection<String, byte[]> connection;

    /** Releases what was created for this connection. */
    private final Mono<Void> release;

    /** Null unless this is a cluster. */
    private final @Nullable TopologyRefresh topology;

    private RedisConnection(
            AbstractRedisClient client,
            StatefulConnection<String, byte[]> connection,
            @Nullable TopologyRefresh topology,
            Mono<Void> release) {
        this.topology = topology;
        this.client = client;
        this.connection = connection;
        this.release = release;
    }

    /**
     * Opens a connection. A failed or cancelled attempt releases all its resources.
     *
     * @param shared client resources, which stay open when the connection is closed; null to create new ones
     */
    static Mono<RedisConnection> open(
            RedisConnectionSettings settings, @Nullable ClientResources shared, TimeSource time) {
        // Name resolution and the creation of a client read files, so they must not run on an event loop.
        return Mono.deferContextual(context -> {
                    LoopResources loops = context.getOrDefault(LoopResources.class, null);
                    UnknownHostException unknown =
                            unknownHost(settings.topology().addresses());
                    return unknown == null ? connect(settings, shared, loops, time) : Mono.error(unknown);
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /**
     * The reason why no host could be resolved; null if one could. The platform's resolver reports a wrong name
     * immediately, while Netty's resolver, which Lettuce uses, waits for every DNS server in turn.
     */
    private static @Nullable UnknownHostException unknownHost(List<RedisAddress> addresses) {
        UnknownHostException unknown = null;
        for (RedisAddress address : addresses) {
            try {
                Objects.requireNonNull(InetAddress.getByName(address.host()));
                return null;
            } catch (UnknownHostException e) {
                unknown = e;
            }
        }
        return unknown;
    }

    private static Mono<RedisConnection> connect(
            RedisConnectionSettings settings,
            @Nullable ClientResources shared,
            @Nullable LoopResources loops,
            TimeSource time) {
        ClientResources resources = shared == null ? RedisClientBuilder.ownResources(settings, loops, time) : shared;
        ClientResources owned = shared == null ? resources : null;
        if (settings.topology() instanceof Cluster) {
            RedisClusterClient cluster = RedisClusterClient.create(resources, RedisClientBuilder.clusterUris(settings));
            cluster.setOptions(RedisClientBuilder.clusterOptions(settings));
            TopologyRefresh topology = new TopologyRefresh(cluster, time.uncontrolled());
            return opened(cluster, connect(cluster, settings), topology, shutDown(cluster, owned));
        }
        PrimaryTracker tracker =
                new PrimaryTracker(resources.nettyCustomizer(), settings.address(), time.uncontrolled());
        RoleLookup roles = settings.topology() instanceof MasterReplica
                ? new RoleLookup(resources, settings, time.uncontrolled())
                : null;
        RedisClient single = new DispatchingClient(
                resources,
                tracker,
                roles == null
                        ? Mono.empty()
                        : roles.primary()
                                .doOnNext(primary -> tracker.follow(primary, false))
                                .then());
        single.setOptions(RedisClientBuilder.options(settings));
        if (settings.topology() instanceof Sentinel sentinel) {
            SentinelWatch watch = new SentinelWatch(resources, settings, sentinel, tracker, time.uncontrolled());
            return opened(
                    single,
                    watch.start().then(connect(single, settings).subscribeOn(Schedulers.boundedElastic())),
                    null,
                    Mono.defer(() -> shutDown(watch.stop(), null)).then(shutDown(single, owned)));
        }
        Mono<Void> lookupClosed = roles == null ? Mono.empty() : shutDown(roles.client(), null);
        return opened(single, connect(single, settings), null, lookupClosed.then(shutDown(single, owned)));
    }

    private static Mono<RedisConnection> opened(
            AbstractRedisClient client,
            Mono<StatefulConnection<String, byte[]>> connecting,
            @Nullable TopologyRefresh topology,
            Mono<Void> release) {
        return connecting
                .<RedisConnection>map(connection -> new RedisConnection(client, connection, topology, release))
                .onErrorResume(error -> release.then(Mono.error(error)))
                .doOnCancel(release::subscribe);
    }

    /** A connection that comes after a cancellation is closed. */
    private static Mono<StatefulConnection<String, byte[]>> connect(
            AbstractRedisClient client, RedisConnectionSettings settings) {
        return Mono.create(sink -> {
            AtomicBoolean isCancelled = new AtomicBoolean();
            sink.onCancel(() -> isCancelled.set(true));
            connecting(client, settings).whenComplete((connection, error) -> {
                if (error == null && !isCancelled.get()) {
                    sink.success(connection);
                } else if (error == null) {
                    connection.closeAsync();
                } else if (!isCancelled.get()) {
                    sink.error(error);
                }
            });
        });
    }

    private static CompletionStage<? extends StatefulConnection<String, byte[]>> connecting(
            AbstractRedisClient client, RedisConnectionSettings settings) {
        return client instanceof RedisClusterClient cluster
                ? cluster.refreshPartitionsAsync().thenCompose(known -> cluster.connectAsync(CODEC))
                : ((RedisClient) client).connectAsync(CODEC, RedisClientBuilder.uri(settings));
    }

    /** Opens another connection with the same client. It must be closed before this one. */
    Mono<RedisConnection> openAnother(RedisConnectionSettings settings) {
        return connect(client, settings).map(another -> new RedisConnection(client, another, topology, Mono.empty()));
    }

    /** The ids of the nodes of a cluster that have slots; none for a single server. */
    Set<String> primaries() {
        return connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? cluster.getPartitions().stream()
                        .filter(node -> !node.hasNoSlots())
                        .map(RedisClusterNode::getNodeId)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** Does work with new connections for subscriptions: one to each of these {@link #primaries}, or to the single server. */
    Mono<Void> withSubscribers(
            RedisConnectionSettings settings,
            Set<String> primaries,
            Function<List<StatefulRedisPubSubConnection<String, byte[]>>, Mono<Void>> work) {
        return observed(Mono.using(
                        () -> connectingSubscriber(settings),
                        // With a copy, a connect that fails after a cancellation is not logged as a dropped error.
                        connecting -> Mono.fromFuture(connecting.copy())
                                .flatMapMany(opened -> nodesOf(opened, primaries))
                                .collectList()
                                .flatMap(work),
                        // Lettuce waits for a lock when it closes a connection.
                        connecting -> connecting.thenAcceptAsync(
                                StatefulConnection::closeAsync, Schedulers.boundedElastic()::schedule))
                .subscribeOn(Schedulers.boundedElastic()));
    }

    private CompletableFuture<? extends StatefulRedisPubSubConnection<String, byte[]>> connectingSubscriber(
            RedisConnectionSettings settings) {
        return client instanceof RedisClusterClient cluster
                ? cluster.connectPubSubAsync(CODEC)
                : ((RedisClient) client)
                        .connectPubSubAsync(CODEC, RedisClientBuilder.uri(settings))
                        .toCompletableFuture();
    }

    private static Flux<StatefulRedisPubSubConnection<String, byte[]>> nodesOf(
            StatefulRedisPubSubConnection<String, byte[]> opened, Set<String> primaries) {
        return opened instanceof StatefulRedisClusterPubSubConnection<String, byte[]> cluster
                ? Flux.fromIterable(primaries)
                        .flatMap(id -> Mono.fromFuture(
                                        () -> cluster.getConnectionAsync(id).copy())
                                .subscribeOn(Schedulers.boundedElastic()))
                : Flux.just(opened);
    }

    /** Creates a command without sending it. */
    static <T> AsyncCommand<String, byte[], T> command(
            ProtocolKeyword type, CommandOutput<String, byte[], T> output, CommandArgs<String, byte[]> arguments) {
        return new AsyncCommand<>(new Command<>(type, output, arguments));
    }

    /** Sends a command on each subscription. */
    <T> Mono<T> send(Supplier<AsyncCommand<String, byte[], T>> command) {
        return Mono.create(sink -> {
            AsyncCommand<String, byte[], T> sent = command.get();
            // Registered before sending, so that a fast reply is not emitted on the subscriber's thread.
            sent.whenComplete((value, error) -> {
                if (error == null) {
                    sink.success(value);
                } else if (error != CANCELLED) {
                    onFailure(error);
                    sink.error(error);
                }
            });
            sink.onCancel(() -> sent.completeExceptionally(CANCELLED));
            connection.dispatch(sent);
        });
    }

    Mono<Void> ping() {
        return send(() -> command(CommandType.PING, new StatusOutput<>(CODEC), new CommandArgs<>(CODEC)))
                .then();
    }

    /** Completes if the server, or every primary of a cluster, accepts writes. */
    Mono<Void> probeWrites() {
        return ping().thenMany(Flux.defer(this::probedKeys))
                .flatMap(key -> run(commands -> commands.persist(key))
                        .onErrorComplete(error -> !RedisFailures.preventsWrites(error)))
                .then();
    }

    private Flux<String> probedKeys() {
        return connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? Flux.fromIterable(cluster.getPartitions())
                        .filter(node -> !node.hasNoSlots())
                        .map(node -> PROBED_KEY + SlotKeys.tag(node.getSlots().get(0)))
                : Flux.just(PROBED_KEY);
    }

    /** A text that is the same for all keys with the same primary. */
    String shardOf(String key) {
        RedisClusterNode node = nodeOf(key);
        return node == null ? "" : node.getNodeId();
    }

    /** The connection on which this one sends the commands for a key. It must not be closed. */
    Mono<RedisConnection> primaryOf(String key) {
        RedisClusterNode node = nodeOf(key);
        return node != null && connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? Mono.fromCompletionStage(() -> cluster.getConnectionAsync(
                                        node.getUri().getHost(), node.getUri().getPort())
                                .copy())
                        .map(direct -> new RedisConnection(client, direct, topology, Mono.empty()))
                : Mono.just(this);
    }

    private @Nullable RedisClusterNode nodeOf(String key) {
        return connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? cluster.getPartitions().getPartitionBySlot(PlannedTransaction.slotOf(key))
                : null;
    }

    private void onFailure(Throwable error) {
        if (topology != null) {
            topology.onFailure(error);
        }
    }

    private <T> Mono<T> observed(Mono<T> reply) {
        return topology == null ? reply : reply.doOnError(this::onFailure);
    }

    /** Sends several commands at once. */
    <T> void dispatch(List<AsyncCommand<String, byte[], T>> commands) {
        if (topology != null) {
            commands.forEach(command -> command.onComplete((reply, error) -> {
                if (error != null) {
                    onFailure(error);
                }
            }));
        }
        connection.dispatch(commands);
    }

    /** Sends a command that Lettuce has a method for, on each subscription. */
    <T> Mono<T> call(Function<RedisClusterAsyncCommands<String, byte[]>, RedisFuture<T>> command) {
        return observed(Mono.fromCompletionStage(() -> command.apply(commands())));
    }

    /** The same without the reply. Reactor's {@code then()} would search the context of all subscribers for a hook that discards it. */
    Mono<Void> run(Function<RedisClusterAsyncCommands<String, byte[]>, ? extends RedisFuture<?>> command) {
        return observed(Mono.fromCompletionStage(() -> command.apply(commands()).thenAccept(reply -> {})));
    }

    /** The commands that Lettuce has methods for. */
    RedisClusterAsyncCommands<String, byte[]> commands() {
        return connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? cluster.async()
                : ((StatefulRedisConnection<String, byte[]>) connection).async();
    }

    /** The number for {@link #unblock}. None for a cluster, which has several connections. */
    Mono<Long> clientId() {
        return connection instanceof StatefulRedisConnection ? call(RedisServerAsyncCommands::clientId) : Mono.empty();
    }

    /** Lets the blocking command of another connection return without a result. False if that connection has none. */
    Mono<Boolean> unblock(long clientId) {
        return call(commands -> commands.clientUnblock(clientId, UnblockType.TIMEOUT))
                .map(unblocked -> unblocked > 0);
    }

    /** Sends {@code XREADGROUP}. */
    @SuppressWarnings("unchecked") // Lettuce takes the streams as generic varargs.
    CompletableFuture<List<StreamMessage<String, byte[]>>> readGroup(
            Consumer<String> consumer, XReadArgs arguments, List<StreamOffset<String>> streams) {
        return commands()
                .xreadgroup(consumer, arguments, (StreamOffset<String>[]) streams.toArray(new StreamOffset<?>[0]))
                .toCompletableFuture();
    }

    /** Goes through all keys, of a cluster those of all nodes. A key can come twice. */
    Flux<String> scan(ScanArgs arguments) {
        return connection instanceof StatefulRedisClusterConnection<String, byte[]> cluster
                ? ScanStream.scan(cluster.reactive(), arguments)
                : ScanStream.scan(((StatefulRedisConnection<String, byte[]>) connection).reactive(), arguments);
    }

    Mono<Void> close() {
        return Mono.fromCompletionStage(connection::closeAsync)
                // Lettuce waits for a lock here. If that fails, as under BlockHound, the client never shuts down.
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorComplete()
                .then(release);
    }

    private static Mono<Void> shutDown(AbstractRedisClient client, @Nullable ClientResources owned) {
        long quiet = owned == null ? SHARED_QUIET_MILLIS : 0;
        Mono<Void> clientGone = Mono.fromCompletionStage(
                        () -> client.shutdownAsync(quiet, SHUTDOWN_LIMIT_MILLIS, TimeUnit.MILLISECONDS))
                .subscribeOn(Schedulers.boundedElastic());
        if (owned == null) {
            return clientGone.onErrorComplete();
        }
        Mono<Void> resourcesGone = Mono.<Void>create(
                        sink -> owned.shutdown(0, SHUTDOWN_LIMIT_MILLIS, TimeUnit.MILLISECONDS)
                                .addListener(done -> sink.success()))
                // Stopping Lettuce's timer waits for its thread.
                .subscribeOn(Schedulers.boundedElastic());
        return clientGone.onErrorComplete().then(resourcesGone);
    }
}
