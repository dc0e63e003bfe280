package dev.inlay.internal.network.app;

import java.nio.ByteBuffer;
import reactor.core.publisher.Flux;
import reactor.netty.ByteBufFlux;

/**
 * Streams a received HTTP body with backpressure.
 *
 * <p>Reactor Netty 1.2 reads from the socket whenever a subscriber requests more, no matter how much it has buffered.
 * With a demand of one 8 KiB buffer at a time it reads 64 KiB each time and buffers the rest. Therefore the demand is
 * {@link #PREFETCH} buffers at once, which bounds the memory.
 */
public final class ReceivedBody {

    /** Buffers have 8 KiB, or 16 KiB with HTTP/2: at most half a megabyte for each body. */
    private static final int PREFETCH = 32;

    private ReceivedBody() {}

    /** Copies the received buffers and releases them. */
    public static Flux<ByteBuffer> of(ByteBufFlux received) {
        return received.asByteArray().map(ByteBuffer::wrap).limitRate(PREFETCH);
    }
}
