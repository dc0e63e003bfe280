package dev.inlay.component.redis.internal;

import dev.inlay.internal.concurrent.Batcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Executes writes with strong consistency, which wait for the replicas of their primary. {@code WAIT} covers the earlier
 * writes of its own connection and blocks that connection, so these writes have one to themselves, and all that arrive
 * during a {@code WAIT} share the next one.
 */
final class StrongWrites {

    private static final Logger LOG = LoggerFactory.getLogger(StrongWrites.class);

    /** If a replica takes longer, the outcome of the write is unknown. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final RedisConnection link;
    private final RedisConnectionSettings settings;
    private final long waitMillis;
    private final Batcher<Write> batches;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Opened by the first batch. */
    private volatile @Nullable RedisConnection own;

    StrongWrites(RedisConnection link, RedisConnectionSettings settings) {
        this.link = link;
        this.settings = settings;
        // A WAIT must end well before the connection counts as broken.
        long half = settings.timing().command().toMillis() / 2;
        this.waitMillis = half > 0 ? Math.min(half, MAX_WAIT.toMillis()) : MAX_WAIT.toMillis();
        this.batches = Batcher.<Write>builder(
                        "the queue of writes with strong consistency",
                        write -> write.bytes,
                        batch -> connection().flatMap(connection -> execute(connection, batch)))
                .skipCancelled()
                .build();
    }

    /**
     * Completes when a write is executed and replicated.
     *
     * @param keys the keys that it writes
     * @param bytes the size of its values
     * @param unconfirmed describes a failure after the write
     */
    Mono<Void> write(
            List<String> keys,
            long bytes,
            Function<RedisConnection, Mono<Void>> commands,
            UnaryOperator<Throwable> unconfirmed) {
        return Mono.defer(() -> {
            Write write = new Write(keys, bytes, commands, unconfirmed);
            return batches.add(write).then(Mono.defer(write::result));
        });
    }

    Mono<Void> close() {
        return batches.close().then(Mono.defer(() -> Mono.justOrEmpty(own)).flatMap(RedisConnection::close));
    }

    private Mono<RedisConnection> connection() {
        RedisConnection open = own;
        return open == null ? link.openAnother(settings).doOnNext(opened -> own = opened) : Mono.just(open);
    }

    private Mono<Void> execute(RedisConnection connection, List<Write> batch) {
        Map<String, Replication> shards = new HashMap<>();
        for (Write write : batch) {
            write.shards = write.keys.stream()
                    .map(key -> shards.computeIfAbsent(
                            connection.shardOf(key), shard -> new Replication(connection.primaryOf(key))))
                    .distinct()
                    .toList();
        }
        Mono<Void> written =
                Mono.when(batch.stream().map(write -> write.execute(connection)).toList());
        // In the same round trip as the writes, so that a server without replicas needs no second one.
        Flux<Integer> counted = Flux.fromIterable(shards.values()).flatMap(shard -> shard.replicas.onErrorComplete());
        return Mono.when(written, counted)
                .then(Mono.defer(
                        () -> Mono.when(batch.stream().map(Write::confirm).toList())));
    }

    /** A managed service that denies {@code WAIT} would otherwise fail every write. */
    private boolean cannotWait(Throwable error) {
        boolean isDenied = RedisFailures.isDenied(error);
        if (isDenied && hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "Writes with strong consistency do not wait for the replicas of Redis at {}; allow the command WAIT: {}",
                    settings.address(),
                    RedisFailures.cause(error));
        }
        return isDenied;
    }

    /** The replication of one batch on one primary. Replicas come and go, so each batch counts them. */
    private final class Replication {

        private final Mono<Integer> replicas;
        private final Mono<Void> confirmed;

        Replication(Mono<RedisConnection> primary) {
            this.replicas = primary.flatMap(ServerProfile::countReplicas).cache();
            this.confirmed = replicas.filter(count -> count > 0)
                    .flatMap(count -> primary.flatMap(
                                    node -> node.call(commands -> commands.waitForReplication(count, waitMillis)))
                            .filter(reached -> reached >= count)
                            .switchIfEmpty(Mono.error(() -> new TimeoutException(
                                    "a replica has not confirmed the write within " + waitMillis + " ms")))
                            .then())
                    .onErrorComplete(StrongWrites.this::cannotWait)
                    .cache();
        }
    }

    private static final class Write {

        private final List<String> keys;
        private final long bytes;
        private final Function<RedisConnection, Mono<Void>> commands;
        private final UnaryOperator<Throwable> unconfirmed;
        private volatile List<Replication> shards = List.of();
        private volatile @Nullable Throwable failure;

        Write(
                List<String> keys,
                long bytes,
                Function<RedisConnection, Mono<Void>> commands,
                UnaryOperator<Throwable> unconfirmed) {
            this.keys = keys;
            this.bytes = bytes;
            this.commands = commands;
            this.unconfirmed = unconfirmed;
        }

        Mono<Void> execute(RedisConnection connection) {
            return Mono.defer(() -> commands.apply(connection))
                    .doOnError(error -> failure = error)
                    .onErrorComplete();
        }

        Mono<Void> confirm() {
            return failure != null
                    ? Mono.empty()
                    : Mono.whenDelayError(shards.stream()
                                    .map(shard -> shard.confirmed)
                                    .toList())
                            .doOnError(error -> failure = unconfirmed.apply(error))
                            .onErrorComplete();
        }

        Mono<Void> result() {
            Throwable error = failure;
            return error == null ? Mono.empty() : Mono.error(error);
        }
    }
}
