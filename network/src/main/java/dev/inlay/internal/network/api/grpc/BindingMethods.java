package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.binding.BindingCallException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.internal.binding.RawBindingClient;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.event.EventHeaders;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.DaprBindingsProtos.InvokeBindingRequest;
import dev.inlay.protocol.internal.api.DaprBindingsProtos.InvokeBindingResponse;
import dev.inlay.protocol.internal.api.DaprGrpc;
import io.grpc.Metadata;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/** The method for output bindings. The metadata of a response are also sent as headers, even with an error. */
final class BindingMethods implements GrpcBlock {

    private static final int MAX_HEADERS = 6 << 10;

    /** What HTTP/2 counts for each header. */
    private static final int HEADER_OVERHEAD = 32;

    private final ApiBackend backend;

    BindingMethods(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        methods.add(new ApiGroup("bindings", "v1.0"), DaprGrpc.getInvokeBindingMethod(), (call, headers) -> {
            ResponseHeadersCall<InvokeBindingRequest, InvokeBindingResponse> responding =
                    new ResponseHeadersCall<>(call);
            MessageHeaders caller = InvokeHeaders.toHeaders(headers, null);
            return handlers.of(
                            (InvokeBindingRequest request) -> invoke(request, caller, responding::setHeaders),
                            InvokeBindingResponse.getDefaultInstance())
                    .startCall(responding, headers);
        });
    }

    private Mono<InvokeBindingResponse> invoke(
            InvokeBindingRequest request, MessageHeaders caller, Consumer<Metadata> headers) {
        return backend.client(RawBindingClient.class)
                .invoke(
                        request.getName(),
                        new BindingRequest(
                                request.getOperation(), request.getData().toByteArray(), metadata(request, caller)))
                .doOnError(BindingCallException.class, error -> {
                    if (!error.metadata().isEmpty()) {
                        headers.accept(headers(error.metadata()));
                    }
                })
                .map(response -> {
                    headers.accept(headers(response.metadata()));
                    return InvokeBindingResponse.newBuilder()
                            .setData(UnsafeByteOperations.unsafeWrap(response.data()))
                            .putAllMetadata(response.metadata())
                            .build();
                });
    }

    /** As in Dapr, the headers of the call are added. Those of the connection and the API token must not reach an external system. */
    private static Map<String, String> metadata(InvokeBindingRequest request, MessageHeaders caller) {
        Map<String, String> metadata = new HashMap<>(request.getMetadataMap());
        caller.forEach((name, values) -> {
            if (name.equals(TraceHeaders.TRACE_PARENT) || name.equals("tracestate") || name.equals("baggage")) {
                metadata.put(name, String.join(",", values));
            } else if (!EventHeaders.isReserved(name)
                    && !name.equals("user-agent")
                    && !name.equals("accept-encoding")) {
                metadata.putIfAbsent(name, values.get(0));
            }
        });
        metadata.putIfAbsent(TraceHeaders.TRACE_PARENT, TraceHeaders.NO_TRACE);
        return metadata;
    }

    /** Clients fail a call with more than 8 KiB of headers, so the longest ones are left out. */
    private static Metadata headers(Map<String, String> metadata) {
        Metadata headers = new Metadata();
        int room = MAX_HEADERS;
        for (Map.Entry<String, String> each : metadata.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> entry.getValue().length()))
                .toList()) {
            String name = "metadata." + each.getKey().toLowerCase(Locale.ROOT);
            room -= name.length() + each.getValue().length() + HEADER_OVERHEAD;
            if (room >= 0 && InvokeHeaders.isName(name)) {
                InvokeHeaders.put(headers, name, each.getValue());
            }
        }
        return headers;
    }
}
