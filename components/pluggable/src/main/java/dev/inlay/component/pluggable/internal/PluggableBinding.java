package dev.inlay.component.pluggable.internal;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.binding.Directions;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.components.v1.InputBindingGrpc;
import dev.inlay.protocol.components.v1.InputBindingInitRequest;
import dev.inlay.protocol.components.v1.InvokeRequest;
import dev.inlay.protocol.components.v1.ListOperationsRequest;
import dev.inlay.protocol.components.v1.OutputBindingGrpc;
import dev.inlay.protocol.components.v1.OutputBindingInitRequest;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** A binding in a process of its own, which serves input, output or both. */
final class PluggableBinding extends PluggableComponent implements InputBinding, OutputBinding {

    private volatile boolean isReadable;
    private volatile List<String> operations = List.of();

    PluggableBinding(ComponentContext context, ComponentSocket socket) {
        super(context, socket, OutputBindingGrpc.getPingMethod());
    }

    @Override
    MethodDescriptor<PingRequest, PingResponse> pingMethod() {
        return isReadable ? InputBindingGrpc.getPingMethod() : super.pingMethod();
    }

    @Override
    Mono<Void> initialise(Channel channel) {
        Mono<Boolean> input = isServed(Directions.INPUT, () -> initialiseInput(channel));
        Mono<Boolean> output = isServed(Directions.OUTPUT, () -> initialiseOutput(channel));
        return input.flatMap(hasInput -> output.doOnNext(hasOutput -> {
                    if (!hasInput && !hasOutput) {
                        throw Status.UNIMPLEMENTED
                                .withDescription("no binding for this direction")
                                .asRuntimeException();
                    }
                    isReadable = hasInput;
                }))
                .then();
    }

    /** As in Dapr, a direction that the process does not serve is left out. */
    private Mono<Boolean> isServed(String direction, Supplier<Mono<?>> initialisation) {
        return Directions.allows(context, direction)
                ? Mono.defer(initialisation)
                        .thenReturn(true)
                        .onErrorReturn(
                                error -> Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED, false)
                : Mono.just(false);
    }

    private Mono<?> initialiseInput(Channel channel) {
        return ReactiveCalls.unary(
                channel,
                InputBindingGrpc.getInitMethod(),
                InputBindingInitRequest.newBuilder().setMetadata(metadata()).build());
    }

    private Mono<?> initialiseOutput(Channel channel) {
        OutputBindingInitRequest request =
                OutputBindingInitRequest.newBuilder().setMetadata(metadata()).build();
        return ReactiveCalls.unary(channel, OutputBindingGrpc.getInitMethod(), request)
                .then(ReactiveCalls.unary(
                        channel,
                        OutputBindingGrpc.getListOperationsMethod(),
                        ListOperationsRequest.getDefaultInstance()))
                .doOnNext(response -> operations = List.copyOf(response.getOperationsList()));
    }

    @Override
    public boolean isReadable() {
        return isReadable;
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        return process.call(
                channel -> new BindingStream(channel, handler, context.time().scheduler()).read(stop));
    }

    @Override
    public List<String> operations() {
        return operations;
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        InvokeRequest message = InvokeRequest.newBuilder()
                .setOperation(request.operation())
                .setData(UnsafeByteOperations.unsafeWrap(request.data()))
                .putAllMetadata(request.metadata())
                .build();
        return process.call(OutputBindingGrpc.getInvokeMethod(), message)
                .map(response -> new BindingResponse(response.getData().toByteArray(), response.getMetadataMap()));
    }
}
