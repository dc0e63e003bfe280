package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.internal.network.app.GrpcCallRecorder;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain StreamReuse reused streams} of one connection, in a pool for each method. No call waits for a stream: without an idle one, the
 * call has its own, as with daprd. Thread-safe.
 */
final class CallerStreams implements ClientInterceptor {

    private static final CallOptions.Key<Boolean> IS_ONE_FRAME = CallOptions.Key.createWithDefault("one-frame", false);

    /** For a call whose whole request is in one small frame. Only such a call can use a reused stream. */
    static final CallOptions ONE_FRAME = CallOptions.DEFAULT.withOption(IS_ONE_FRAME, true);

    /** For all pools together. Well below the 100 concurrent streams that proxies usually allow on a connection. */
    static final int MAX_STREAMS = 32;

    /** With longer intervals between calls, a stream would get too few of them to be worth its opening. */
    static final Duration BUSY_INTERVAL = Duration.ofMillis(100);

    /** After a stream has been refused, as by a proxy that allows only Dapr's methods. */
    static final Duration BACKOFF = Duration.ofMinutes(1);

    private final GrpcCallListener calls;
    private final TimeSource time;

    /** By the name of the carried method. */
    private final Map<String, Pool<?, ?>> pools = new HashMap<>();

    private final Semaphore streamPermits = new Semaphore(MAX_STREAMS);

    CallerStreams(GrpcCallListener calls, TimeSource time) {
        this.calls = calls;
        this.time = time;
        for (StreamReuse<?, ?> protocol : StreamReuse.ALL) {
            pools.put(protocol.carried().getFullMethodName(), new Pool<>(protocol));
        }
    }

    /** The options of a unary call with this request. */
    static CallOptions optionsFor(MessageLite request) {
        return request.getSerializedSize() <= ChunkSender.CHUNK ? ONE_FRAME : CallOptions.DEFAULT;
    }

    @Override
    @SuppressWarnings("unchecked") // The pool of a method has the types of that method.
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Pool<?, ?> pool = options.getOption(IS_ONE_FRAME) ? pools.get(method.getFullMethodName()) : null;
        // gRPC sends a deadline only with a new stream.
        Context context = Context.current();
        if (pool == null || context.getDeadline() != null || context.isCancelled()) {
            return next.newCall(method, options);
        }
        return (ClientCall<Q, A>) new OneFrameCall<>(pool, next, options, context);
    }

    /** The streams of one method. */
    final class Pool<Q extends MessageLite, A extends MessageLite> {

        private final StreamReuse<Q, A> protocol;

        /** The most recently used first. */
        private final Deque<CallerStream<Q, A>> idle = new ArrayDeque<>();

        private long busyUntil = time.nanoTime();
        private long pausedUntil = busyUntil;

        private Pool(StreamReuse<Q, A> protocol) {
            this.protocol = protocol;
        }

        StreamReuse<Q, A> protocol() {
            return protocol;
        }

        /** Starts to measure a call on a reused stream. Null if metrics are off. */
        @Nullable GrpcCallRecorder newRecorder() {
            return calls == GrpcCallListener.NONE
                    ? null
                    : new GrpcCallRecorder(calls, time, protocol.carried().getFullMethodName());
        }

        /** Removes an idle stream from the pool. */
        synchronized @Nullable CallerStream<Q, A> take() {
            return idle.pollFirst();
        }

        /** Notes a call that has a stream of its own. Returns whether the call is to offer the reuse of streams. */
        synchronized boolean wantsMore() {
            long now = time.nanoTime();
            boolean isBusy = now - busyUntil < 0;
            busyUntil = now + BUSY_INTERVAL.toNanos();
            return isBusy && streamPermits.availablePermits() > 0 && now - pausedUntil >= 0;
        }

        /** Opens a stream, because the callee has accepted an offer. It enters the pool when the callee is ready. */
        void open(Channel connection) {
            if (!streamPermits.tryAcquire()) {
                return;
            }
            // The end of the current context must not cancel the calls of others.
            Context.ROOT.run(() -> {
                ClientCall<Q, A> call = connection.newCall(protocol.method(), CallOptions.DEFAULT);
                new CallerStream<>(call, this, time).start();
            });
        }

        synchronized void release(CallerStream<Q, A> stream) {
            idle.addFirst(stream);
        }

        /** @param isRefused whether the other side has refused the stream */
        synchronized void closed(CallerStream<Q, A> stream, boolean isRefused) {
            idle.remove(stream);
            streamPermits.release();
            if (isRefused) {
                pausedUntil = time.nanoTime() + BACKOFF.toNanos();
            }
        }
    }
}
