package dev.inlay.internal.network.peer;

import dev.inlay.internal.peer.MemberGate;
import dev.inlay.time.TimeSource;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses every call on the internal port that is not from a current member of this instance's database. Thread-safe. */
final class IncomingMemberCalls implements ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingMemberCalls.class);

    /** The id of the caller in the member list. */
    static final Metadata.Key<String> CALLER = Metadata.Key.of("inlay-member", Metadata.ASCII_STRING_MARSHALLER);

    /** A trailer that marks a refusal. */
    static final Metadata.Key<String> REFUSED = Metadata.Key.of("inlay-refused", Metadata.ASCII_STRING_MARSHALLER);

    private static final Status REFUSAL =
            Status.UNAVAILABLE.withDescription("the caller is not in the member list of the callee's database");

    /** Their requests are not read meanwhile, and {@link CallMemory} counts the rest. */
    private static final int MAX_HELD = 1024;

    private final MemberGate gate;
    private final PeerEventLoops loops;
    private final PeerLogLimit logLimit;
    private final Semaphore heldCalls = new Semaphore(MAX_HELD);

    IncomingMemberCalls(MemberGate gate, PeerEventLoops loops, TimeSource time) {
        this.gate = gate;
        this.loops = loops;
        this.logLimit = new PeerLogLimit(time);
    }

    /** Workflows are actors, too. */
    static boolean isActorCall(MethodDescriptor<?, ?> method) {
        return AccessControlInterceptor.isPeerService(method.getServiceName())
                && method.getFullMethodName().contains("Actor");
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String caller = headers.get(CALLER);
        // The proxy would pass it on to the application.
        headers.discardAll(CALLER);
        boolean isActorCall = isActorCall(call.getMethodDescriptor());
        if (gate.accepts(caller, isActorCall)) {
            return next.startCall(call, headers);
        }
        if (!heldCalls.tryAcquire()) {
            return refuse(call);
        }
        HeldCall<Q> held = new HeldCall<>(call);
        Executor connection = Context.current().fixedContextExecutor(loops.current());
        gate.awaitCaller(caller).subscribe(isMember -> {
            heldCalls.release();
            connection.execute(() -> held.resume(() -> isMember ? next.startCall(call, headers) : refuse(call)));
        });
        return held;
    }

    private <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        String host = remote instanceof InetSocketAddress socket ? socket.getHostString() : String.valueOf(remote);
        if (logLimit.isDue(host)) {
            LOG.warn(
                    "Refused a call from {}, because the caller is no member of this cluster. It uses a copy of the database,"
                            + " or has lost its lease (cure for a copy: see 'Copy the database' in docs/production.md)",
                    host);
        }
        Metadata trailers = new Metadata();
        trailers.put(REFUSED, "true");
        call.close(REFUSAL, trailers);
        return new ServerCall.Listener<>() {};
    }
}
