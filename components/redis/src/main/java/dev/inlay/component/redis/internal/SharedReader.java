package dev.inlay.component.redis.internal;

import io.lettuce.core.StreamMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Reads a topic on a connection that it shares with other topics. While the topic has messages, it is read alone, so that its pages
 * do not depend on the room of the others. If the server refuses a {@link JointRead}, it goes on with a connection of its own.
 */
final class SharedReader implements StreamReader {

    private final JointRead joint;
    private final String topic;
    private final String consumer;
    private final Mono<StreamReader> exclusive;
    private final Mono<Void> release;

    private volatile boolean mayHaveMore = true;
    private volatile boolean isWoken;
    private volatile @Nullable StreamReader moved;

    /**
     * @param exclusive opens a reader for the same consumer
     * @param release gives up the share of the connection
     */
    SharedReader(JointRead joint, String topic, String consumer, Mono<StreamReader> exclusive, Mono<Void> release) {
        this.joint = joint;
        this.topic = topic;
        this.consumer = consumer;
        this.exclusive = exclusive;
        this.release = release;
    }

    @Override
    public String consumer() {
        return consumer;
    }

    @Override
    public CompletableFuture<List<StreamMessage<String, byte[]>>> readPending(String after, int count) {
        mayHaveMore = true;
        return joint.isRefused()
                ? exclusively(reader -> reader.readPending(after, count))
                : joint.read(topic, after, count);
    }

    @Override
    public CompletableFuture<List<StreamMessage<String, byte[]>>> readNew(int count) {
        if (joint.isRefused()) {
            return exclusively(reader -> reader.readNew(count));
        }
        if (mayHaveMore) {
            return joint.read(topic, ">", count).thenApply(messages -> {
                mayHaveMore = messages.size() >= count;
                return messages;
            });
        }
        CompletableFuture<JointRead.Page> next = joint.await(topic, count);
        if (isWoken) {
            joint.withdraw(topic);
        }
        return next.thenApply(page -> {
            mayHaveMore = page.mayHaveMore();
            return page.messages();
        });
    }

    private CompletableFuture<List<StreamMessage<String, byte[]>>> exclusively(
            Function<StreamReader, CompletableFuture<List<StreamMessage<String, byte[]>>>> read) {
        StreamReader open = moved;
        return open != null
                ? read.apply(open)
                : exclusive.doOnNext(opened -> moved = opened).toFuture().thenCompose(read);
    }

    @Override
    public Mono<Void> wake() {
        return Mono.defer(() -> {
            isWoken = true;
            joint.withdraw(topic);
            StreamReader open = moved;
            return open == null ? Mono.empty() : open.wake();
        });
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromSupplier(() -> moved).flatMap(StreamReader::close).then(release);
    }
}
