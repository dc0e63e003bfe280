package dev.inlay.internal.network.peer;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.protocol.internal.api.CommonProtos.StreamPayload;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Sends a body as payloads of at most {@link #CHUNK} bytes, with gRPC's flow control.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Buffers are requested from the body one at a time, and only when gRPC is ready. The body is not subscribed to
 *       before the connection is established, so a call that could not connect can be repeated with the same body.
 *   <li>Only {@link #drain} uses {@code output}. Concurrent calls of it are merged into one loop.
 *   <li>Nothing is sent after {@link #cancel()} or an error.
 * </ul>
 */
final class ChunkSender implements CoreSubscriber<ByteBuffer> {

    /**
     * The maximum payload of one frame, in bytes. Dapr sends 2 KiB and accepts any size up to its message limit of 4
     * MiB. Larger payloads than 64 KiB gain nothing, because HTTP/2 splits them anyway.
     */
    static final int CHUNK = 64 << 10;

    /** The destination of the payloads. */
    interface Output {
        /** Whether a payload can be sent without being buffered. */
        boolean isReady();

        void send(StreamPayload payload);

        /** The whole body was sent. */
        void finish();

        /** The body failed; the rest will not be sent. */
        void abort(Throwable error);
    }

    private final Flux<ByteBuffer> body;
    private final ContextView context;
    private final Output output;
    private final AtomicInteger signals = new AtomicInteger();
    private volatile @Nullable Subscription subscription;
    private volatile @Nullable ByteBuffer current;
    private volatile boolean ended;
    private volatile @Nullable Throwable error;
    private volatile boolean cancelled;
    // Used by the drain loop only.
    private boolean subscribed;
    private boolean requested;
    private boolean closed;
    private long sequence;

    ChunkSender(Flux<ByteBuffer> body, ContextView context, Output output) {
        this.body = body;
        this.context = context;
        this.output = output;
    }

    /** Creates a payload. The bytes are not copied. */
    static StreamPayload payload(ByteBuffer bytes, long sequence) {
        return StreamPayload.newBuilder()
                .setData(UnsafeByteOperations.unsafeWrap(bytes))
                .setSeq(sequence)
                .build();
    }

    /** gRPC may have become ready. */
    void onReady() {
        drain();
    }

    /** The call has ended. */
    void cancel() {
        cancelled = true;
        drain();
    }

    @Override
    public Context currentContext() {
        return Context.of(context);
    }

    @Override
    public void onSubscribe(Subscription newSubscription) {
        subscription = newSubscription;
        if (cancelled) {
            newSubscription.cancel();
        }
        drain();
    }

    @Override
    public void onNext(ByteBuffer buffer) {
        current = buffer;
        drain();
    }

    @Override
    public void onError(Throwable failure) {
        error = failure;
        ended = true;
        drain();
    }

    @Override
    public void onComplete() {
        ended = true;
        drain();
    }

    private void drain() {
        if (signals.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            if (!closed) {
                advance();
            }
            seen = signals.addAndGet(-seen);
        } while (seen != 0);
    }

    private void advance() {
        while (!closed) {
            if (cancelled) {
                closed = true;
                Subscription source = subscription;
                if (source != null) {
                    source.cancel();
                }
                return;
            }
            ByteBuffer buffer = current;
            if (buffer == null ? !nextBuffer() : !sendFrom(buffer)) {
                return;
            }
        }
    }

    /** Sends up to one frame; false if gRPC is not ready. */
    private boolean sendFrom(ByteBuffer buffer) {
        if (buffer.hasRemaining()) {
            if (!output.isReady()) {
                return false;
            }
            int size = Math.min(buffer.remaining(), CHUNK);
            ByteBuffer chunk = buffer.slice(buffer.position(), size);
            buffer.position(buffer.position() + size);
            output.send(payload(chunk, sequence++));
        }
        if (!buffer.hasRemaining()) {
            current = null;
            requested = false;
        }
        return true;
    }

    /**
     * Ends the call at the end of the body, otherwise requests the next buffer; false if the loop must wait for a
     * signal.
     */
    private boolean nextBuffer() {
        if (ended && current == null) {
            closed = true;
            Throwable failure = error;
            if (failure == null) {
                output.finish();
            } else {
                output.abort(failure);
            }
            return false;
        }
        if (requested || !output.isReady()) {
            return false;
        }
        if (!subscribed) {
            subscribed = true;
            body.subscribe(this);
        }
        Subscription source = subscription;
        if (source == null) {
            return false;
        }
        requested = true;
        source.request(1);
        return current != null || ended;
    }
}
