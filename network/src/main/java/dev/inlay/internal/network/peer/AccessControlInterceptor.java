package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.PeerIdentity;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Determines the identity of the caller for every call on the internal port, and enforces access control on calls to
 * the application's own gRPC services. For {@code CallLocal} the method is known only when the message arrives, so
 * {@link LocalApplication} checks those calls.
 */
record AccessControlInterceptor(AccessControl access) implements ServerInterceptor {

    private static final Context.Key<SpiffeId> CALLER = Context.key("inlay-caller");

    /** A service of the runtime itself, so access control does not apply. */
    private static final String REFLECTION = "grpc.reflection.";

    private static final Metadata.Key<String> APP_ID = Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> CALLEE_APP_ID =
            Metadata.Key.of("dapr-callee-app-id", Metadata.ASCII_STRING_MARSHALLER);

    /** The identity of the caller whose call starts on this thread; null if it is not authenticated. */
    static @Nullable SpiffeId caller() {
        return CALLER.get();
    }

    /** The same as an application; null if it is not authenticated. */
    static @Nullable AppIdentity callerApp() {
        SpiffeId caller = caller();
        return caller == null ? null : appOf(caller);
    }

    static AppIdentity appOf(SpiffeId id) {
        return new AppIdentity(id.appId(), id.namespace());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SpiffeId caller = PeerIdentity.of(call.getAttributes());
        String service = call.getMethodDescriptor().getServiceName();
        String operation = "/" + call.getMethodDescriptor().getFullMethodName();
        if (isApplicationCall(service, headers) && !access.isAllowed(caller, operation, AccessControl.NO_VERB)) {
            call.close(
                    Status.PERMISSION_DENIED.withDescription(
                            AccessControl.denialMessage(caller, operation, AccessControl.NO_VERB)),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        // The end of a call cancels those made in its context, but an application in this process may go on.
        Context context = isPeerService(service) ? Context.ROOT : Context.current();
        return Contexts.interceptCall(
                caller == null ? context : context.withValue(CALLER, caller), call, headers, next);
    }

    /** Whether a service carries calls from other instances. */
    static boolean isPeerService(@Nullable String service) {
        return ServiceInvocationGrpc.SERVICE_NAME.equals(service) || StreamReuse.SERVICE.equals(service);
    }

    /** With an app id in the metadata, reflection is forwarded to that application. */
    private static boolean isApplicationCall(@Nullable String service, Metadata headers) {
        return service != null && !isPeerService(service) && (!service.startsWith(REFLECTION) || hasAppId(headers));
    }

    private static boolean hasAppId(Metadata headers) {
        return headers.containsKey(APP_ID) || headers.containsKey(CALLEE_APP_ID);
    }
}
