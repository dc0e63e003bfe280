package dev.inlay.peer;

import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.time.TimeSource;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The reused streams of one server. As an interceptor it accepts the offers of callers. See {@link StreamReuse}. Thread-safe. */
final class CalleeStreams implements ServerInterceptor {

    /** Longer than the 10 s for which gRPC may accept new streams on a connection after its GOAWAY. */
    static final Duration PAUSE = Duration.ofSeconds(15);

    private final LocalApplication application;
    private final TimeSource time;
    private final Set<CalleeStream> open = ConcurrentHashMap.newKeySet();
    private volatile long pausedUntil;
    private volatile boolean isStopped;

    CalleeStreams(LocalApplication application, TimeSource time) {
        this.application = application;
        this.time = time;
        this.pausedUntil = time.nanoTime();
    }

    ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(StreamReuse.SERVICE)
                .addMethod(StreamReuse.METHOD, ServerCalls.asyncBidiStreamingCall(this::accept))
                .build();
    }

    private StreamObserver<InternalInvokeRequestStream> accept(StreamObserver<InternalInvokeResponseStream> caller) {
        CalleeStream stream = new CalleeStream(
                application,
                AccessControlInterceptor.caller(),
                (ServerCallStreamObserver<InternalInvokeResponseStream>) caller,
                time,
                open::remove);
        // Added before the check, so that a concurrent stop or pause finds it.
        open.add(stream);
        if (isAccepting()) {
            stream.start();
        } else {
            stream.retire();
        }
        return stream;
    }

    private boolean isAccepting() {
        return !isStopped && time.nanoTime() - pausedUntil >= 0;
    }

    /** For connections whose callers must authenticate again: none of their streams gets another call. */
    void pause() {
        pausedUntil = time.nanoTime() + PAUSE.toNanos();
        open.forEach(CalleeStream::retire);
    }

    /** Must precede the shutdown of the server, which would wait for the idle streams. */
    void stop() {
        isStopped = true;
        open.forEach(CalleeStream::retire);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!StreamReuse.isOffered(headers) || !isAccepting()) {
            return next.startCall(call, headers);
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata response) {
                        response.put(StreamReuse.OFFER, StreamReuse.VERSION);
                        super.sendHeaders(response);
                    }
                },
                headers);
    }
}
