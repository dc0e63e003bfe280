package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.internal.network.app.GrpcCallRecorder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A call whose request is one frame. It is sent at {@link #halfClose()}: on a {@linkplain StreamReuse reused stream} if
 * one is idle, and otherwise on a stream of its own. Its listener cannot tell which.
 *
 * <p>{@link #cancel} may be called on any thread at any time, and so may {@link #request} after the first frame of the response.
 */
final class OneFrameCall<Q extends MessageLite, A extends MessageLite> extends ClientCall<Q, A> {

    private final CallerStreams.Pool<Q, A> pool;
    private final Channel connection;
    private final CallOptions options;
    private final Context context;

    /** Only on a reused stream. gRPC itself cancels a stream of the call's own with the context. */
    private final Context.CancellationListener onContextCancelled =
            cancelled -> cancel("Context cancelled", cancelled.cancellationCause());

    private @Nullable Listener<A> listener;
    private @Nullable Q request;
    private int requestedAtStart;
    private boolean hasResponse;

    /** Only on a reused stream. A stream of the call's own is measured by gRPC's tracer. */
    private @Nullable GrpcCallRecorder recorder;

    private volatile @Nullable CallerStream<Q, A> reused;
    private volatile @Nullable ClientCall<Q, A> own;

    /** gRPC refuses a message after a cancellation, so the cancellation of an own stream waits for this. */
    private volatile boolean isOwnSent;

    private volatile @Nullable Status cancellation;

    OneFrameCall(CallerStreams.Pool<Q, A> pool, Channel connection, CallOptions options, Context context) {
        this.pool = pool;
        this.connection = connection;
        this.options = options;
        this.context = context;
    }

    /** A reused stream has no metadata for each call, and the carried methods need none. */
    @Override
    public void start(Listener<A> responses, Metadata empty) {
        listener = responses;
    }

    @Override
    public void sendMessage(Q frame) {
        request = frame;
    }

    @Override
    public void halfClose() {
        Q frame = Objects.requireNonNull(request);
        CallerStream<Q, A> stream = cancellation == null ? pool.take() : null;
        // Before the request, because the response may come at once.
        recorder = stream == null ? null : pool.newRecorder();
        reused = stream;
        context.addListener(onContextCancelled, Runnable::run);
        if (stream != null && stream.send(this, frame)) {
            stream.request(this, requestedAtStart);
            passOnCancellation();
        } else {
            sendOnOwnStream();
        }
    }

    private void sendOnOwnStream() {
        context.removeListener(onContextCancelled);
        Status reason = cancellation;
        if (reason != null) {
            listener().onClose(reason, new Metadata());
            return;
        }
        Metadata headers = new Metadata();
        boolean offers = pool.wantsMore();
        if (offers) {
            headers.put(StreamReuse.OFFER, pool.protocol().version());
        }
        ClientCall<Q, A> call = connection.newCall(pool.protocol().carried(), options);
        call.start(offers ? new OfferListener() : listener(), headers);
        own = call;
        call.request(requestedAtStart);
        call.sendMessage(Objects.requireNonNull(request));
        call.halfClose();
        isOwnSent = true;
        passOnCancellation();
    }

    @Override
    public void request(int frames) {
        ClientCall<?, ?> call = own;
        CallerStream<Q, A> stream = reused;
        if (call != null) {
            call.request(frames);
        } else if (stream != null) {
            stream.request(this, frames);
        } else {
            requestedAtStart += frames;
        }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        cancellation = Status.CANCELLED.withDescription(message).withCause(cause);
        passOnCancellation();
    }

    private void passOnCancellation() {
        Status reason = cancellation;
        CallerStream<Q, A> stream = reused;
        if (reason != null && isOwnSent) {
            Objects.requireNonNull(own).cancel(reason.getDescription(), reason.getCause());
        } else if (reason != null && stream != null) {
            stream.cancel(this, reason);
        }
    }

    /** A frame of the response, from the reused stream. */
    void received(A frame) {
        hasResponse = true;
        if (recorder != null) {
            recorder.received(frame.getSerializedSize());
        }
        listener().onMessage(frame);
    }

    /** The reused stream has ended during this call. */
    void streamClosed(Status status, Metadata trailers) {
        Status reason = cancellation;
        if (reason == null && status.isOk() && !hasResponse) {
            // The callee ended the stream before the request arrived, so the request has not been executed.
            context.run(this::sendOnOwnStream);
        } else {
            // After a cancellation frames are dropped, so the call has not succeeded.
            ended(reason != null && status.isOk() ? reason : status, trailers);
        }
    }

    /** This call's use of the reused stream has ended. */
    void ended(Status status, Metadata trailers) {
        context.removeListener(onContextCancelled);
        if (recorder != null) {
            recorder.sent(Objects.requireNonNull(request).getSerializedSize());
            recorder.ended(status);
        }
        listener().onClose(status, trailers);
    }

    private Listener<A> listener() {
        return Objects.requireNonNull(listener);
    }

    private final class OfferListener extends SimpleForwardingClientCallListener<A> {

        OfferListener() {
            super(listener());
        }

        @Override
        public void onHeaders(Metadata headers) {
            if (pool.protocol().isOffered(headers)) {
                pool.open(connection);
            }
            super.onHeaders(headers);
        }
    }
}
