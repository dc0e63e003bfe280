package dev.inlay.component.redis.internal;

import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.time.TimeSource;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.sentinel.api.async.RedisSentinelAsyncCommands;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Tells a {@link PrimaryTracker} what the Sentinels know. It watches all of them, because only the one that leads a failover
 * knows of it before the promotion. Each is queried after each of its events, such as {@code +switch-master}, and every second:
 * events get lost, and a user may lack the permission to subscribe.
 */
final class SentinelWatch {

    private static final Logger LOG = LoggerFactory.getLogger(SentinelWatch.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The states of a failover from the election of its leader until the replica is a primary. */
    private static final Set<String> PROMOTING = Set.of("select_slave", "send_slaveof_noone", "wait_promotion");

    private final RedisClient client;
    private final String master;
    private final List<RedisURI> sentinels;
    private final PrimaryTracker tracker;
    private final TimeSource time;
    private final Disposable.Swap watching = Disposables.swap();
    private final Sinks.Empty<Void> informed = Sinks.empty();

    /** By the index of the Sentinel; only of those that respond. */
    private final Map<Integer, View> views = new HashMap<>();

    private final Set<Integer> failed = new HashSet<>();
    private @Nullable RedisAddress primary;

    SentinelWatch(
            ClientResources resources,
            RedisConnectionSettings settings,
            Sentinel topology,
            PrimaryTracker tracker,
            TimeSource time) {
        this.client = RedisClient.create(resources);
        client.setOptions(RedisClientBuilder.options(settings)
                .mutate()
                .autoReconnect(false)
                .build());
        this.master = topology.master();
        this.sentinels = RedisClientBuilder.uri(settings).getSentinels();
        this.tracker = tracker;
        this.time = time;
    }

    /**
     * What one Sentinel knows.
     *
     * @param epoch grows with each failover
     */
    private record View(RedisAddress primary, long epoch, boolean isPromoting) {}

    /** Completes when a Sentinel has named the primary, or all have failed to. */
    Mono<Void> start() {
        watching.update(Flux.range(0, sentinels.size()).flatMap(this::watch).subscribe());
        return informed.asMono();
    }

    /** Returns the client, which the caller must shut down. */
    RedisClient stop() {
        watching.dispose();
        return client;
    }

    private Mono<Void> watch(int index) {
        RedisURI uri = sentinels.get(index);
        return using(
                        () -> client.connectSentinelAsync(StringCodec.UTF8, uri),
                        queries -> using(
                                () -> client.connectPubSubAsync(StringCodec.UTF8, uri),
                                events -> triggers(events)
                                        .concatMap(trigger -> query(queries.async(), events), 0)
                                        .doOnNext(view -> update(index, view))
                                        .then()))
                .doOnError(error -> forget(index, error))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, INTERVAL).scheduler(time.scheduler()));
    }

    static <C extends StatefulConnection<String, String>, T> Mono<T> using(
            Supplier<CompletionStage<C>> connect, Function<C, Mono<T>> use) {
        // Lettuce loads classes and takes locks when it opens and closes a connection.
        return Mono.usingWhen(
                Mono.<C>create(sink -> connect.get().whenComplete((connection, error) -> {
                            if (error == null) {
                                sink.success(connection);
                            } else {
                                sink.error(error);
                            }
                        }))
                        .subscribeOn(Schedulers.boundedElastic()),
                use,
                connection -> Mono.fromCompletionStage(connection::closeAsync)
                        .subscribeOn(Schedulers.boundedElastic())
                        .onErrorComplete());
    }

    private Flux<Object> triggers(StatefulRedisPubSubConnection<String, String> events) {
        Flux<Object> announced = Flux.create(sink -> events.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String pattern, String channel, String message) {
                if (message.contains(master)) {
                    sink.next(channel);
                }
            }
        }));
        Flux<Long> regular = Mono.fromCompletionStage(() -> events.async().psubscribe("*"))
                .onErrorComplete(RedisCommandExecutionException.class)
                .thenMany(Flux.interval(Duration.ZERO, INTERVAL, time.scheduler()));
        return Flux.merge(announced, regular).onBackpressureLatest();
    }

    /** The address is read after the epoch, so it is never the older of the two. */
    private Mono<View> query(
            RedisSentinelAsyncCommands<String, String> sentinel, StatefulRedisPubSubConnection<String, String> events) {
        Mono<Map<String, String>> state = Mono.fromCompletionStage(() -> sentinel.master(master))
                .onErrorReturn(RedisCommandExecutionException.class, Map.of());
        // A subscription does not notice by itself that its connection is broken.
        Mono<String> subscribed = Mono.fromCompletionStage(() -> events.async().ping())
                .onErrorComplete(RedisCommandExecutionException.class);
        return state.flatMap(fields -> Mono.fromCompletionStage(() -> sentinel.getMasterAddrByName(master))
                        .cast(InetSocketAddress.class)
                        .map(address -> new View(
                                new RedisAddress(address.getHostString(), address.getPort()),
                                Long.parseLong(fields.getOrDefault("config-epoch", "0")),
                                PROMOTING.contains(fields.getOrDefault("failover-state", "")))))
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("it does not monitor " + master)))
                .delayUntil(view -> subscribed);
    }

    private void update(int index, View view) {
        synchronized (this) {
            failed.remove(index);
            views.put(index, view);
            follow();
        }
        informed.tryEmitEmpty();
    }

    private void forget(int index, Throwable error) {
        boolean haveAllFailed;
        synchronized (this) {
            if (failed.add(index)) {
                RedisURI uri = sentinels.get(index);
                LOG.warn(
                        "The Sentinel at {}:{} is unavailable: {}",
                        uri.getHost(),
                        uri.getPort(),
                        RedisFailures.cause(error));
            }
            views.remove(index);
            follow();
            haveAllFailed = failed.size() == sentinels.size();
        }
        if (haveAllFailed) {
            informed.tryEmitEmpty();
        }
    }

    /** The latest configuration counts. Without any Sentinel, the primary stays. */
    private void follow() {
        RedisAddress latest = views.values().stream()
                .max(Comparator.comparingLong(View::epoch)
                        .thenComparing(view -> view.primary().equals(primary)))
                .map(View::primary)
                .orElse(primary);
        primary = latest;
        if (latest != null) {
            tracker.follow(latest, views.values().stream().anyMatch(View::isPromoting));
        }
    }
}
