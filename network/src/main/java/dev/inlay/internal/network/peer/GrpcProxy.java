package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.time.TimeSource;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards calls of any service to the application in the metadata {@code dapr-callee-app-id} or {@code dapr-app-id}:
 * either the runtime's own application, or the internal port of another instance, with the same method and bytes. Used
 * as the fallback of a gRPC server. Thread-safe.
 *
 * <p>Resiliency policies apply to unary calls only. A call counts as a stream if it has the metadata {@code
 * dapr-stream}, sends a second message, or does not half-close soon.
 *
 * <p>Server reflection without an app id is answered here, for the server itself.
 */
public final class GrpcProxy extends HandlerRegistry {

    private static final Metadata.Key<String> STREAM = Metadata.Key.of("dapr-stream", Metadata.ASCII_STRING_MARSHALLER);
    private static final String REFLECTION = "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
    private static final Set<String> TRUE = Set.of("true", "1", "y", "yes", "on");

    private final AppIdentity self;
    private final Supplier<? extends @Nullable AppChannel> application;
    private final PeerTransport transport;
    private final NameResolution resolution;
    private final ResiliencyPolicies policies;
    private final TimeSource time;

    /**
     * Creates the proxy.
     *
     * @param application the channel to the runtime's own application; returns null if there is none
     */
    public GrpcProxy(
            AppIdentity self,
            Supplier<? extends @Nullable AppChannel> application,
            PeerTransport transport,
            NameResolution resolution,
            ResiliencyPolicies policies,
            TimeSource time) {
        this.self = self;
        this.application = application;
        this.transport = transport;
        this.resolution = resolution;
        this.policies = policies;
        this.time = time;
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        return definition(methodName, this::forward);
    }

    /**
     * Handles calls from other instances. They may reach only the runtime's own application, because a forwarded call
     * would carry this instance's identity. No policy applies; the caller's instance applies its own.
     */
    HandlerRegistry forInternalPort() {
        return new HandlerRegistry() {
            @Override
            public ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
                return definition(methodName, GrpcProxy.this::forwardToOwnApplication);
            }
        };
    }

    private ServerMethodDefinition<byte[], byte[]> definition(
            String methodName, ServerCallHandler<byte[], byte[]> handler) {
        MethodDescriptor<byte[], byte[]> method = MethodDescriptor.newBuilder(
                        ByteArrayMarshaller.INSTANCE, ByteArrayMarshaller.INSTANCE)
                .setType(MethodDescriptor.MethodType.UNKNOWN)
                .setFullMethodName(methodName)
                .build();
        Status refusal = ProxiedMethods.refusalOf(methodName);
        if (refusal != null) {
            return ServerMethodDefinition.create(method, (call, _) -> {
                call.close(refusal, new Metadata());
                return new ServerCall.Listener<>() {};
            });
        }
        return ServerMethodDefinition.create(
                method,
                methodName.equals(REFLECTION)
                        ? (call, headers) -> appId(headers) == null
                                ? Reflection.HANDLER.startCall(call, headers)
                                : handler.startCall(call, headers)
                        : handler);
    }

    private ServerCall.Listener<byte[]> forward(ServerCall<byte[], byte[]> call, Metadata headers) {
        AppIdentity callee;
        try {
            callee = callee(headers);
        } catch (InlayException e) {
            return reject(call, e);
        }
        ProxyRoute route = TargetApp.isSame(callee, self)
                ? new ProxyRoute.ToOwnApplication(self, self, application)
                : new ProxyRoute.ToPeer(self, callee, transport, resolution);
        Policy policy =
                policies.forApp(callee.appId(), "/" + call.getMethodDescriptor().getFullMethodName());
        return new ProxiedCall(call, headers, route, time).start(policy, isStream(headers));
    }

    private ServerCall.Listener<byte[]> forwardToOwnApplication(ServerCall<byte[], byte[]> call, Metadata headers) {
        AppIdentity callee;
        try {
            callee = callee(headers);
        } catch (InlayException e) {
            return reject(call, e);
        }
        if (!TargetApp.isSame(callee, self)) {
            call.close(TargetApp.notServed(callee, self), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        ProxyRoute route = new ProxyRoute.ToOwnApplication(self, AccessControlInterceptor.callerApp(), application);
        return new ProxiedCall(call, headers, route, time).start(Policy.none(), isStream(headers));
    }

    /**
     * The application to call.
     *
     * @throws InlayException if the metadata name none
     */
    private AppIdentity callee(Metadata headers) {
        String appId = appId(headers);
        if (appId == null) {
            throw new InlayException(
                    InvokeError.FAILED, "cannot proxy request: missing dapr-callee-app-id or dapr-app-id metadata");
        } else if (appId.isEmpty()) {
            throw new InlayException(InvokeError.FAILED, "app id is empty");
        }
        return TargetApp.parse(appId, self);
    }

    private static @Nullable String appId(Metadata headers) {
        String callee = headers.get(ProxyRoute.CALLEE_APP_ID);
        return callee == null || callee.isEmpty() ? headers.get(ProxyRoute.APP_ID) : callee;
    }

    private static boolean isStream(Metadata headers) {
        String stream = headers.get(STREAM);
        return stream != null && TRUE.contains(stream.toLowerCase(Locale.ROOT));
    }

    /** Closes the call with status UNKNOWN, as Dapr's proxy does. */
    private static ServerCall.Listener<byte[]> reject(ServerCall<byte[], byte[]> call, InlayException reason) {
        call.close(Status.UNKNOWN.withDescription(reason.getMessage()), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Loaded by the first call: its descriptors have many classes. */
    private static final class Reflection {

        static final ServerCallHandler<byte[], byte[]> HANDLER = handler();

        @SuppressWarnings("unchecked") // both types are set by the marshaller
        private static ServerCallHandler<byte[], byte[]> handler() {
            return (ServerCallHandler<byte[], byte[]>) ServerInterceptors.useMarshalledMessages(
                            ProtoReflectionServiceV1.newInstance().bindService(), ByteArrayMarshaller.INSTANCE)
                    .getMethod(REFLECTION)
                    .getServerCallHandler();
        }
    }
}
