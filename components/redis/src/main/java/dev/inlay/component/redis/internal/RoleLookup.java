package dev.inlay.component.redis.internal;

import dev.inlay.time.TimeSource;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the primary among the nodes of {@link RedisConnectionSettings.MasterReplica} by asking each for its role. Thread-safe. */
final class RoleLookup {

    /** How long a primary without replicas waits for the other nodes. It may be a former primary that has come back. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final RedisClient client;
    private final RedisConnectionSettings settings;
    private final TimeSource time;

    private record Role(
            RedisAddress node,
            boolean isPrimary,
            int replicas,
            @Nullable Throwable failure) {}

    RoleLookup(ClientResources resources, RedisConnectionSettings settings, TimeSource time) {
        this.client = new DispatchingClient(
                resources, new PrimaryTracker(resources.nettyCustomizer(), settings.address(), time), Mono.empty());
        client.setOptions(RedisClientBuilder.options(settings)
                .mutate()
                .autoReconnect(false)
                .build());
        this.settings = settings;
        this.time = time;
    }

    /** The caller must shut it down. */
    RedisClient client() {
        return client;
    }

    /** Of several primaries, the one with replicas, or else the first in the list, so that all instances agree. */
    Mono<RedisAddress> primary() {
        return Mono.defer(() -> {
            List<RedisAddress> nodes = settings.topology().addresses();
            // Cached, so that a slow node is not cancelled, which would leave its connection open.
            Flux<Role> roles = Flux.fromIterable(nodes).flatMap(this::roleOf).cache();
            Mono<Long> longEnough = roles.filter(Role::isPrimary)
                    .next()
                    .flatMap(found -> Mono.delay(PATIENCE, time.detachedScheduler()))
                    .switchIfEmpty(Mono.never());
            return roles.takeUntil(role -> role.replicas() > 0)
                    .takeUntilOther(longEnough)
                    .collectList()
                    .map(known -> known.stream()
                            .filter(Role::isPrimary)
                            .max(Comparator.comparingInt(Role::replicas)
                                    .thenComparingInt(role -> -nodes.indexOf(role.node())))
                            .orElseThrow(() -> noPrimary(known))
                            .node());
        });
    }

    private Mono<Role> roleOf(RedisAddress node) {
        return SentinelWatch.using(
                        () -> client.connectAsync(
                                StringCodec.UTF8, RedisClientBuilder.endpoint(node, settings.login(), settings)),
                        connection ->
                                Mono.fromCompletionStage(connection.async().role()))
                .map(reply -> "master".equals(reply.getFirst())
                        ? new Role(node, true, reply.getLast() instanceof List<?> replicas ? replicas.size() : 0, null)
                        : new Role(node, false, 0, null))
                .onErrorResume(error -> Mono.just(new Role(node, false, 0, error)));
    }

    private static RuntimeException noPrimary(List<Role> roles) {
        if (roles.stream().allMatch(role -> role.failure() != null)) {
            return new RedisConnectionException(
                    "no node has answered",
                    Objects.requireNonNull(roles.getFirst().failure()));
        }
        return new RedisConnectionException(roles.stream()
                .map(role -> role.node()
                        + (role.failure() == null ? " is a replica" : ": " + RedisFailures.cause(role.failure())))
                .collect(Collectors.joining("; ", "no node is a master (", ")")));
    }
}
