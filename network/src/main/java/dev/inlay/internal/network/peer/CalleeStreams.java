package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.time.TimeSource;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** The reused streams of one server. As an interceptor it accepts the offers of callers. See {@link StreamReuse}. Thread-safe. */
final class CalleeStreams implements ServerInterceptor {

    /** Longer than the 10 s for which gRPC may accept new streams on a connection after its GOAWAY. */
    static final Duration PAUSE = Duration.ofSeconds(15);

    private final TimeSource time;
    private final Set<CalleeStream<?, ?>> open = ConcurrentHashMap.newKeySet();
    private volatile long pausedUntil;
    private volatile boolean isStopped;

    CalleeStreams(TimeSource time) {
        this.time = time;
        this.pausedUntil = time.nanoTime();
    }

    /** @param loops those of the server */
    ServerServiceDefinition service(
            LocalApplication application, ServiceInvocationService actors, PeerEventLoops loops) {
        return ServerServiceDefinition.builder(StreamReuse.SERVICE)
                .addMethod(invocations(application))
                .addMethod(actorMethod(StreamReuse.ACTOR_CALLS, actors::invokeActor, loops))
                .addMethod(actorMethod(StreamReuse.REMINDERS, actors::remindActor, loops))
                .build();
    }

    private ServerMethodDefinition<?, ?> invocations(LocalApplication application) {
        return ServerMethodDefinition.create(
                StreamReuse.INVOCATIONS.method(), ServerCalls.asyncBidiStreamingCall(caller -> {
                    SpiffeId identity = AccessControlInterceptor.caller();
                    return accept(
                            StreamReuse.INVOCATIONS, turn -> new IncomingCall(application, identity, turn), caller);
                }));
    }

    /** gRPC delivers each request in the context of its stream, where the handler finds the caller's identity. */
    private <Q extends MessageLite, A extends MessageLite> ServerMethodDefinition<Q, A> actorMethod(
            StreamReuse<Q, A> protocol, Function<Q, Mono<A>> handler, PeerEventLoops loops) {
        return ServerMethodDefinition.create(protocol.method(), ServerCalls.asyncBidiStreamingCall(caller -> {
            Executor eventLoop = loops.current();
            return accept(protocol, turn -> new IncomingActorCall<>(handler, turn, eventLoop), caller);
        }));
    }

    private <Q extends MessageLite, A extends MessageLite> StreamObserver<Q> accept(
            StreamReuse<Q, A> protocol,
            Function<IncomingCall.Caller<A>, CalleeStream.Call<Q>> newCall,
            StreamObserver<A> caller) {
        CalleeStream<Q, A> stream =
                new CalleeStream<>(protocol, newCall, (ServerCallStreamObserver<A>) caller, time, open::remove);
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
        StreamReuse<?, ?> protocol =
                StreamReuse.carrying(call.getMethodDescriptor().getFullMethodName());
        if (protocol == null || !protocol.isOffered(headers) || !isAccepting()) {
            return next.startCall(call, headers);
        }
        String version = protocol.version();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata response) {
                        response.put(StreamReuse.OFFER, version);
                        super.sendHeaders(response);
                    }
                },
                headers);
    }
}
