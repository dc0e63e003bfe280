package dev.inlay.api.grpc;

import dev.inlay.api.internal.MissingFeature;
import dev.inlay.protocol.internal.api.DaprGrpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the calls that Dapr's sidecar serves itself and Inlay does not know, which the proxy would take for calls without an app id.
 * A call with an app id is for that application, whatever its service.
 */
final class MissingServices extends HandlerRegistry {

    private static final List<Metadata.Key<String>> APP_IDS = List.of(
            Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER),
            Metadata.Key.of("dapr-callee-app-id", Metadata.ASCII_STRING_MARSHALLER));

    private final Map<String, MissingFeature> services = Map.of(
            "TaskHubSidecarService",
            new MissingFeature("workflows"),
            DaprGrpc.SERVICE_NAME,
            new MissingFeature("some newer methods of Dapr's API"));

    private final HandlerRegistry proxy;

    MissingServices(HandlerRegistry proxy) {
        this.proxy = proxy;
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        ServerMethodDefinition<?, ?> proxied = proxy.lookupMethod(methodName, authority);
        String service = MethodDescriptor.extractFullServiceName(methodName);
        MissingFeature missing = service == null ? null : services.get(service);
        return proxied == null || missing == null ? proxied : rejectWithoutAppId(proxied, missing);
    }

    private static <Q, A> ServerMethodDefinition<Q, A> rejectWithoutAppId(
            ServerMethodDefinition<Q, A> proxied, MissingFeature missing) {
        return proxied.withServerCallHandler((call, headers) -> {
            if (APP_IDS.stream().anyMatch(headers::containsKey)) {
                return proxied.getServerCallHandler().startCall(call, headers);
            }
            String method = call.getMethodDescriptor().getFullMethodName();
            call.close(
                    Status.UNIMPLEMENTED.withDescription(
                            method + ": " + missing.unimplemented().getMessage()),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        });
    }
}
