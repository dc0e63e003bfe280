package dev.inlay.component.redis.internal;

import io.lettuce.core.StreamMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;

/**
 * Reads one topic for one consumer of a group, one read at a time. A read cannot be cancelled, because Redis may have given it messages
 * already. After it has ended without a failure, Redis gives the consumer nothing until the next one.
 */
interface StreamReader {

    /** The name of the consumer, which no other reader of the topic has had. */
    String consumer();

    /** The messages after this id that the consumer has got and not acknowledged. */
    CompletableFuture<List<StreamMessage<String, byte[]>>> readPending(String after, int count);

    /** Waits for messages that no consumer of the group has got. May return none. */
    CompletableFuture<List<StreamMessage<String, byte[]>>> readNew(int count);

    /** Lets a waiting read return immediately, because the consumer is about to leave. Never fails. */
    Mono<Void> wake();

    /** To be called after the last read has ended. */
    Mono<Void> close();
}
