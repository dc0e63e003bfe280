package dev.inlay.controlplane.identity;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.PeerIdentity;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/** Determines the caller of each gRPC method by the SPIFFE id of the client certificate. Thread-safe. */
public final class CallerIdentity implements ServerInterceptor {

    private static final Context.Key<SpiffeId> CALLER = Context.key("caller");

    /** The caller of the method that starts on this thread; null without a valid client certificate. */
    public static @Nullable SpiffeId current() {
        return CALLER.get();
    }

    /** A context in which {@link #current} returns this identity. */
    public static Context contextOf(SpiffeId caller) {
        return Context.current().withValue(CALLER, caller);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SpiffeId caller = PeerIdentity.of(call.getAttributes());
        return caller == null
                ? next.startCall(call, headers)
                : Contexts.interceptCall(contextOf(caller), call, headers, next);
    }
}
