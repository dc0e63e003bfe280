package dev.inlay.internal.network.app;

import com.google.protobuf.Empty;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.app.AppStatusException;
import dev.inlay.internal.app.BindingCallbacks;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.AppCallbackGrpc;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.BindingEventRequest;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.BindingEventResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** The calls of input bindings to an application that speaks gRPC. Thread-safe. */
final class GrpcBindingCallbacks implements BindingCallbacks {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcBindingCallbacks.class);
    private static final List<String> TRACE = List.of("traceparent", "tracestate");

    private final Channel application;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    GrpcBindingCallbacks(Channel application) {
        this.application = application;
    }

    @Override
    public Mono<Boolean> lists(String binding) {
        return GrpcServices.call(application, AppCallbackGrpc.getListInputBindingsMethod(), Empty.getDefaultInstance())
                .map(response -> response.getBindingsList().contains(binding))
                .onErrorReturn(AppStatusException::isUnimplemented, false);
    }

    @Override
    public Mono<Reply> deliver(String binding, byte[] data, Map<String, String> metadata, MessageHeaders headers) {
        MessageHeaders.Builder trace = MessageHeaders.builder();
        TRACE.forEach(name -> headers.all(name).forEach(value -> trace.set(name, value)));
        BindingEventRequest event = BindingEventRequest.newBuilder()
                .setName(binding)
                .setData(UnsafeByteOperations.unsafeWrap(data))
                .putAllMetadata(metadata)
                .build();
        Channel traced = ClientInterceptors.intercept(
                application, MetadataUtils.newAttachHeadersInterceptor(AppMetadata.ofEvent(trace.build())));
        return GrpcServices.call(traced, AppCallbackGrpc.getOnBindingEventMethod(), event)
                .map(response -> reply(binding, response));
    }

    private Reply reply(String binding, BindingEventResponse response) {
        if (response.getStatesCount() > 0 && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The states in responses to events of binding {} are not saved, as in Dapr (cure: use the state API)",
                    binding);
        }
        return new Reply(
                response.getData().toByteArray(),
                response.getToList(),
                response.getConcurrency() == BindingEventResponse.BindingEventConcurrency.PARALLEL);
    }
}
