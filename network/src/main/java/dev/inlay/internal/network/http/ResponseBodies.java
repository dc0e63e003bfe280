package dev.inlay.internal.network.http;

import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageTooLargeException;
import java.nio.ByteBuffer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;

/** Reads the responses of servers, which may be endless. */
public final class ResponseBodies {

    private ResponseBodies() {}

    /**
     * The whole body. Stops reading and fails with {@link MessageTooLargeException} if it has more bytes, and with {@link
     * MemoryLimitException} if it does not fit into the memory budget.
     */
    public static Mono<byte[]> read(Flux<ByteBuffer> body, int maxBytes) {
        return BulkLimits.withBody(body, parts -> MessageBody.stream(parts).toBytes(maxBytes));
    }

    /** The same for a response of Reactor Netty. */
    public static Mono<byte[]> read(ByteBufFlux body, int maxBytes) {
        return read(body.asByteArray().map(ByteBuffer::wrap), maxBytes);
    }
}
