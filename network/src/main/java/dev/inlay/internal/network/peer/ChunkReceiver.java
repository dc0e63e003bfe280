package dev.inlay.internal.network.peer;

import dev.inlay.internal.peer.ProtocolViolationException;
import dev.inlay.protocol.internal.api.CommonProtos.StreamPayload;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.util.concurrent.Queues;

/**
 * Receives the payloads of one direction of a call and provides them as a body.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A frame is requested from gRPC only when the subscriber of the body requests a buffer, and at most {@link
 *       #IN_FLIGHT} are outstanding. So a body of any size uses bounded memory.
 *   <li>Sequence numbers start at 0 and increase by one; otherwise the body fails.
 *   <li>gRPC calls {@link #receive}, {@link #complete} and {@link #fail} one after the other. The body is subscribed to
 *       once, on any thread.
 * </ul>
 */
final class ChunkReceiver {

    /** Up to 8 frames of 64 KiB can be buffered: half a megabyte for each call. */
    private static final int IN_FLIGHT = 8;

    private static final long UNKNOWN = -1;

    private final Sinks.Many<ByteBuffer> sink = Sinks.many()
            .unicast()
            .onBackpressureBuffer(Queues.<ByteBuffer>small().get());
    private final IntConsumer requestFrames;
    private final Runnable onCancel;
    private long expectedSequence;
    private long expectedLength = UNKNOWN;
    private long receivedLength;

    /**
     * Creates the receiver.
     *
     * @param requestFrames requests this many further frames from gRPC
     * @param onCancel called when the subscriber cancels
     */
    ChunkReceiver(IntConsumer requestFrames, Runnable onCancel) {
        this.requestFrames = requestFrames;
        this.onCancel = onCancel;
    }

    /** Sets the announced length. The body fails if it has another one. */
    void expectLength(long length) {
        this.expectedLength = length;
    }

    /** Checks the sequence number of a payload. */
    void checkSequence(StreamPayload payload) {
        if (payload.getSeq() != expectedSequence) {
            throw ProtocolViolationException.sequence(payload.getSeq(), expectedSequence);
        }
        expectedSequence++;
    }

    /**
     * Emits a payload whose sequence number was checked.
     *
     * @param requested whether the frame was requested by {@code requestFrames}
     */
    void receive(StreamPayload payload, boolean requested) {
        int size = payload.getData().size();
        if (size == 0) {
            if (requested) {
                requestFrames.accept(1);
            }
            return;
        }
        receivedLength += size;
        if (expectedLength != UNKNOWN && receivedLength > expectedLength) {
            throw ProtocolViolationException.length(receivedLength, expectedLength);
        }
        sink.tryEmitNext(payload.getData().asReadOnlyByteBuffer());
    }

    /** The sender has sent the whole body. */
    void complete() {
        if (expectedLength != UNKNOWN && receivedLength != expectedLength) {
            fail(ProtocolViolationException.length(receivedLength, expectedLength));
        } else {
            sink.tryEmitComplete();
        }
    }

    /** The rest of the body will not arrive. */
    void fail(Throwable error) {
        sink.tryEmitError(error);
    }

    /** The body. Must be subscribed to at most once. */
    Flux<ByteBuffer> body() {
        return sink.asFlux()
                .doOnRequest(demand -> requestFrames.accept((int) demand))
                .doOnCancel(onCancel)
                .limitRate(IN_FLIGHT);
    }
}
