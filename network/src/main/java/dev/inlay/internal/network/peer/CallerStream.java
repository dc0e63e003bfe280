package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.time.TimeSource;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The client side of one {@linkplain StreamReuse reused stream}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Only the current call has an effect. So a late cancellation of one call does not end the next.
 *   <li>Frames that one call has requested and not needed count as requested by the next, so they do not add up.
 *   <li>No call is entered while the lock is held. gRPC's {@code request} may enter one.
 * </ul>
 */
final class CallerStream<Q extends MessageLite, A extends MessageLite> extends ClientCall.Listener<A> {

    /** A shutdown, a lost connection and overload say nothing about the next stream. */
    private static final Set<Status.Code> NO_REFUSAL =
            Set.of(Status.Code.OK, Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED);

    /**
     * How long a stream gets calls of actors. A request that crosses {@linkplain CalleeStream#MAX_AGE the callee's end of the stream} is sent
     * again, and would reach its actor after later ones.
     */
    static final Duration MAX_UNARY_AGE = CalleeStream.MAX_AGE.minusMillis(500);

    private final ClientCall<Q, A> stream;
    private final CallerStreams.Pool<Q, A> pool;
    private final TimeSource time;
    private final long openedAt;

    private @Nullable OneFrameCall<Q, A> current;
    private boolean hasBeenReady;
    private boolean isOver;

    /** The frames that gRPC may still deliver. The first is the callee's first {@link StreamReuse#ready}. */
    private int outstanding = 1;

    /** The frames that the current call has requested and not received. Negative if it has received more. */
    private int demand;

    CallerStream(ClientCall<Q, A> stream, CallerStreams.Pool<Q, A> pool, TimeSource time) {
        this.stream = stream;
        this.pool = pool;
        this.time = time;
        this.openedAt = time.nanoTime();
    }

    void start() {
        stream.start(this, new Metadata());
        stream.request(1);
    }

    /** Makes a call the current one of an idle stream. Returns false, and sends nothing, if the stream has ended or is too old. */
    synchronized boolean send(OneFrameCall<Q, A> call, Q request) {
        if (isOver) {
            return false;
        }
        if (pool.protocol().isUnary() && time.nanoTime() - openedAt >= MAX_UNARY_AGE.toNanos()) {
            isOver = true;
            stream.halfClose();
            return false;
        }
        current = call;
        demand = 0;
        stream.sendMessage(request);
        return true;
    }

    void request(OneFrameCall<Q, A> call, int frames) {
        int missing;
        synchronized (this) {
            if (!call.equals(current)) {
                return;
            }
            demand += frames;
            missing = Math.max(0, demand - outstanding);
            outstanding += missing;
        }
        if (missing > 0) {
            stream.request(missing);
        }
    }

    void cancel(OneFrameCall<Q, A> call, Status reason) {
        synchronized (this) {
            if (isOver || !call.equals(current)) {
                return;
            }
            isOver = true;
        }
        stream.cancel(reason.getDescription(), reason.getCause());
    }

    @Override
    public void onMessage(A frame) {
        StreamReuse<Q, A> protocol = pool.protocol();
        int size = frame.getSerializedSize();
        boolean endsCall = protocol.endsCall(size);
        OneFrameCall<Q, A> call;
        synchronized (this) {
            if (isOver) {
                return;
            } else if (!isExpected(size == 0)) {
                isOver = true;
                stream.cancel("the callee has sent a frame without a call", null);
                return;
            }
            outstanding--;
            demand--;
            call = current;
            if (endsCall) {
                current = null;
                hasBeenReady = true;
            }
        }
        if (endsCall && !protocol.endsStream(size)) {
            pool.release(this);
        }
        if (call != null && protocol.isResponse(size)) {
            call.received(frame);
        }
        if (call != null && endsCall) {
            call.ended(Status.OK, new Metadata());
        }
    }

    /** Without a call, the protocol allows only the first {@link StreamReuse#ready}. */
    private boolean isExpected(boolean isReady) {
        return current != null || (isReady && !hasBeenReady);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        OneFrameCall<Q, A> call;
        boolean isRefused;
        synchronized (this) {
            isOver = true;
            isRefused = !hasBeenReady && !NO_REFUSAL.contains(status.getCode());
            call = current;
            current = null;
        }
        pool.closed(this, isRefused);
        if (call != null) {
            call.streamClosed(status, trailers);
        }
    }
}
