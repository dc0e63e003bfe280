package dev.inlay.internal.network.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.peer.MemberGate;
import dev.inlay.peer.PeerAddress;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.Executor;

/**
 * Names this member in the calls of one connection, and sends them only to a member of its own database. {@link IncomingMemberCalls} is the
 * other side.
 *
 * @param eventLoop that of the connection
 */
record OutgoingMemberCalls(MemberGate gate, PeerAddress callee, Executor eventLoop) implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        boolean isActorCall = IncomingMemberCalls.isActorCall(method);
        String id = gate.callerId(isActorCall);
        CallOptions gated = gate.mayCall(callee, isActorCall) ? options : options.withCallCredentials(new Hold());
        return new SimpleForwardingClientCall<>(next.newCall(method, gated)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                // A proxied call has the headers of the application.
                headers.discardAll(IncomingMemberCalls.CALLER);
                if (id != null) {
                    headers.put(IncomingMemberCalls.CALLER, id);
                }
                super.start(new RefusalListener<>(listener), headers);
            }
        };
    }

    /** gRPC sends nothing of a call until it has its credentials. */
    private final class Hold extends CallCredentials {

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor unused, MetadataApplier applier) {
            gate.awaitCallee(callee)
                    .subscribe(isMember -> eventLoop.execute(() -> {
                        if (isMember) {
                            applier.apply(new Metadata());
                        } else {
                            applier.fail(Status.UNAVAILABLE.withDescription(
                                    "no member that renews its lease in this database has that address"));
                        }
                    }));
        }
    }

    /** A refused call was not executed, so it can be repeated. */
    private static final class RefusalListener<A> extends SimpleForwardingClientCallListener<A> {

        RefusalListener(ClientCall.Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            // Removed, because a proxy would pass it on as its own refusal.
            boolean isRefused = !status.isOk() && trailers.removeAll(IncomingMemberCalls.REFUSED) != null;
            super.onClose(
                    isRefused
                            ? status.withCause(
                                    new NoResponseException(String.valueOf(status.getDescription()), false, null))
                            : status,
                    trailers);
        }
    }
}
