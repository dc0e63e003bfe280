package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.api.MissingFeature;
import dev.inlay.internal.network.peer.GrpcProxy;
import dev.inlay.protocol.internal.api.DaprGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The methods that are not registered at the start. A call with an app id is for that application, whatever its service. Without one, the
 * service of workflows is created at its first use, and the methods of Dapr that Inlay does not know are rejected.
 */
final class FallbackServices extends HandlerRegistry {

    private static final String TASK_HUB = "TaskHubSidecarService";

    private static final List<Metadata.Key<String>> APP_IDS = List.of(
            Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER),
            Metadata.Key.of("dapr-callee-app-id", Metadata.ASCII_STRING_MARSHALLER));

    private final MissingFeature missing = new MissingFeature("some newer methods of Dapr's API");
    private final ApiBackend backend;
    private final GrpcProxy proxy;
    private final int maxSize;
    private final Map<String, ServerMethodDefinition<?, ?>> ofTaskHub = new ConcurrentHashMap<>();
    private volatile @Nullable TaskHubService taskHub;

    /** @param maxSize of a request, in bytes */
    FallbackServices(ApiBackend backend, int maxSize) {
        this.maxSize = maxSize;
        this.backend = backend;
        this.proxy = backend.network().client(GrpcProxy.class);
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        ServerMethodDefinition<?, ?> known = ofTaskHub.get(methodName);
        return known == null ? define(methodName, authority) : known;
    }

    @SuppressWarnings("unchecked") // The proxy passes on bytes.
    private ServerMethodDefinition<?, ?> define(String methodName, @Nullable String authority) {
        var proxied = (ServerMethodDefinition<byte[], byte[]>) proxy.lookupMethod(methodName, authority);
        String service = MethodDescriptor.extractFullServiceName(methodName);
        if (!TASK_HUB.equals(service) && !DaprGrpc.SERVICE_NAME.equals(service)) {
            return proxied;
        }
        MethodDescriptor<byte[], byte[]> typed = proxied.getMethodDescriptor().toBuilder()
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .build();
        ServerMethodDefinition<?, ?> definition = proxied.withServerCallHandler((call, headers) -> {
            if (APP_IDS.stream().anyMatch(headers::containsKey)) {
                return proxied.getServerCallHandler().startCall(call, headers);
            }
            ServerCallHandler<byte[], byte[]> own =
                    TASK_HUB.equals(service) ? taskHub().handler(methodName) : null;
            if (own != null) {
                return own.startCall(new TypedCall(call, typed), headers);
            }
            call.close(
                    Status.UNIMPLEMENTED.withDescription(
                            methodName + ": " + missing.unimplemented().getMessage()),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        });
        TaskHubService created = taskHub;
        if (created != null && created.handler(methodName) != null) {
            ofTaskHub.put(methodName, definition);
        }
        return definition;
    }

    /** It has no state of its own, so two threads may each create one. */
    private TaskHubService taskHub() {
        TaskHubService created = taskHub;
        if (created == null) {
            created = new TaskHubService(backend, maxSize);
            taskHub = created;
        }
        return created;
    }

    /** gRPC's stubs accept only calls whose client is known to send one message. */
    private static final class TypedCall extends SimpleForwardingServerCall<byte[], byte[]> {

        private final MethodDescriptor<byte[], byte[]> method;

        TypedCall(ServerCall<byte[], byte[]> call, MethodDescriptor<byte[], byte[]> method) {
            super(call);
            this.method = method;
        }

        @Override
        public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
            return method;
        }
    }
}
