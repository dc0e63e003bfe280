package dev.inlay.component.redis.internal;

import io.lettuce.core.Consumer;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;

/** Reads a topic on a connection of its own. */
final class ExclusiveReader implements StreamReader {

    private final ConsumerGroup group;
    private final Consumer<String> consumer;
    private final RedisConnection connection;
    private final Duration block;
    private final Mono<Void> release;

    private volatile long clientId;
    private volatile boolean isIdKnown;
    private volatile boolean isWoken;

    /**
     * @param block how long a read waits
     * @param release is subscribed to when the reader is closed
     */
    ExclusiveReader(
            ConsumerGroup group, String consumer, RedisConnection connection, Duration block, Mono<Void> release) {
        this.group = group;
        this.consumer = Consumer.from(group.name(), consumer);
        this.connection = connection;
        this.block = block;
        this.release = release;
    }

    @Override
    public String consumer() {
        return consumer.getName();
    }

    @Override
    public CompletableFuture<List<StreamMessage<String, byte[]>>> readPending(String after, int count) {
        // A consumer reads these after each failure, which may have been a reconnect.
        isIdKnown = false;
        return read(new XReadArgs().count(count), after);
    }

    @Override
    public CompletableFuture<List<StreamMessage<String, byte[]>>> readNew(int count) {
        if (!isIdKnown) {
            isIdKnown = true;
            // Not together with the read, because its reply would hide from ReplyTimeout that the read has none.
            return connection
                    .clientId()
                    .doOnNext(id -> clientId = id)
                    .onErrorComplete(RedisFailures::isRefusal)
                    .then(Mono.fromFuture(() -> readNew(count)))
                    .toFuture();
        }
        return isWoken
                ? CompletableFuture.completedFuture(List.of())
                : read(new XReadArgs().count(count).block(block), ">");
    }

    private CompletableFuture<List<StreamMessage<String, byte[]>>> read(XReadArgs arguments, String after) {
        return connection.readGroup(consumer, arguments, List.of(StreamOffset.from(group.topic(), after)));
    }

    @Override
    public Mono<Void> wake() {
        return Mono.defer(() -> {
                    isWoken = true;
                    return group.link().unblock(clientId);
                })
                .onErrorComplete()
                .then();
    }

    @Override
    public Mono<Void> close() {
        return release.then(connection.close());
    }
}
