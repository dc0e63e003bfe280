package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.configuration.ConfigurationItems;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.pubsub.api.async.RedisPubSubAsyncCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Reports the changes of keys through Redis's keyspace notifications. Each node of a cluster sends only those of its own keys, so every
 * primary gets a connection. Where the notifications cannot be switched on, any key is reported as changed at an interval.
 */
final class KeyspaceEvents {

    private static final Logger LOG = LoggerFactory.getLogger(RedisConfigurationStore.class);
    private static final String SETTING = "notify-keyspace-events";

    /** Keyspace channels, for generic commands, strings, expiry and eviction. */
    private static final String FLAGS = "Kg$xe";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final String component;
    private final ComponentLink link;
    private final Duration pollInterval;
    private final Scheduler timer;
    private final String prefix;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    KeyspaceEvents(ComponentContext context, ComponentLink link, Duration pollInterval) {
        this.component = context.displayName();
        this.link = link;
        this.pollInterval = pollInterval;
        this.timer = context.time().scheduler();
        this.prefix = "__keyspace@" + link.settings().database() + "__:";
    }

    /** As {@link dev.inlay.configuration.ConfigurationStore#watch}. */
    Flux<Set<String>> of(Set<String> keys) {
        return Flux.create(changes -> changes.onDispose(link.use(open -> {
                    Set<String> primaries = open.primaries();
                    return open.withSubscribers(
                            link.settings(),
                            primaries,
                            nodes -> listen(open, primaries, nodes, keys, changes)
                                    .then());
                })
                .subscribe(null, changes::error, changes::complete)));
    }

    private Flux<Long> listen(
            RedisConnection open,
            Set<String> primaries,
            List<StatefulRedisPubSubConnection<String, byte[]>> nodes,
            Set<String> keys,
            FluxSink<Set<String>> changes) {
        // A connection that only waits would not notice that its server has vanished or was demoted.
        Flux<Long> checks = every(CHECK_INTERVAL)
                .delayUntil(tick -> Flux.fromIterable(nodes)
                        .flatMap(node ->
                                Mono.fromCompletionStage(() -> node.async().ping()))
                        .then(open.probeWrites()))
                .doOnNext(tick -> {
                    if (!open.primaries().equals(primaries)) {
                        changes.complete();
                    }
                });
        return Flux.fromIterable(nodes)
                .flatMap(node -> subscribe(node, keys, changes))
                .reduce(true, Boolean::logicalAnd)
                .flatMapMany(isNotified -> every(isNotified ? ConfigurationItems.COMPARISON_INTERVAL : pollInterval)
                        .startWith(0L)
                        .doOnNext(tick -> changes.next(Set.of()))
                        .mergeWith(checks));
    }

    private Flux<Long> every(Duration interval) {
        return Mono.delay(interval, timer).repeat();
    }

    /** Whether the node is known to send the notifications. */
    private Mono<Boolean> subscribe(
            StatefulRedisPubSubConnection<String, byte[]> node, Set<String> keys, FluxSink<Set<String>> changes) {
        node.addListener(new RedisConnectionStateListener() {
            /** Lettuce would subscribe again, without a word about the notifications in between. */
            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> connection) {
                changes.error(new IOException(
                        "the connection to Redis at " + link.settings().address() + " was lost"));
            }
        });
        node.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, byte[] event) {
                changes.next(Set.of(channel.substring(prefix.length())));
            }

            @Override
            public void message(String pattern, String channel, byte[] event) {
                message(channel, event);
            }
        });
        RedisPubSubAsyncCommands<String, byte[]> commands = node.async();
        Mono<Void> subscribe = Mono.fromCompletionStage(() -> keys.isEmpty()
                ? commands.psubscribe(prefix + "*")
                : commands.subscribe(keys.stream().map(prefix::concat).toArray(String[]::new)));
        return isAllowed(enable(commands))
                .flatMap(isEnabled -> isAllowed(subscribe).map(isSubscribed -> isEnabled && isSubscribed));
    }

    private static Mono<Void> enable(RedisPubSubAsyncCommands<String, byte[]> commands) {
        return Mono.fromCompletionStage(() -> commands.configGet(SETTING))
                .map(settings -> settings.getOrDefault(SETTING, ""))
                .filter(present -> !missingFlags(present).isEmpty())
                .flatMap(present ->
                        Mono.fromCompletionStage(() -> commands.configSet(SETTING, present + missingFlags(present))))
                .then();
    }

    /** {@code A} stands for all kinds of events. */
    private static String missingFlags(String present) {
        return (present.contains("A") ? "K" : FLAGS)
                .chars()
                .filter(flag -> present.indexOf(flag) < 0)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    /** Managed servers reject CONFIG, each with another text. */
    private Mono<Boolean> isAllowed(Mono<Void> commands) {
        return commands.thenReturn(true)
                .onErrorResume(
                        error -> error instanceof RedisCommandExecutionException && !RedisFailures.isTemporary(error),
                        error -> Mono.just(false).doOnNext(denied -> warn(error)));
    }

    private void warn(Throwable error) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "{}: keyspace notifications cannot be switched on ({}), so subscriptions read their keys every {} ms. To get"
                            + " changes at once, add {} to {} in the settings of the server, and allow the channels {}*",
                    component,
                    RedisFailures.cause(error),
                    pollInterval.toMillis(),
                    FLAGS,
                    SETTING,
                    prefix);
        }
    }
}
