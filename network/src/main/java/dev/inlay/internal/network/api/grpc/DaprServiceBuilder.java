package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.network.peer.ByteArrayMarshaller;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprProtos;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the gRPC service {@code Dapr} from the methods of the building blocks. Not thread-safe. */
final class DaprServiceBuilder {

    private final List<Runnable> stopActions = new ArrayList<>();
    private final List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
    private final Map<String, ApiGroup> groups = new HashMap<>();

    <Q, A> DaprServiceBuilder add(ApiGroup group, MethodDescriptor<Q, A> method, ServerCallHandler<Q, A> handler) {
        MethodDescriptor<byte[], A> bytes = method.toBuilder(
                        ByteArrayMarshaller.INSTANCE, method.getResponseMarshaller())
                .build();
        methods.add(ServerMethodDefinition.create(bytes, new ParsingHandler<>(method, handler)));
        groups.put(method.getFullMethodName(), group);
        return this;
    }

    /** The same method with another name. */
    static <Q, A> MethodDescriptor<Q, A> withName(String name, MethodDescriptor<Q, A> method) {
        return method.toBuilder()
                .setFullMethodName(MethodDescriptor.generateFullMethodName(DaprGrpc.SERVICE_NAME, name))
                .setSchemaDescriptor(null)
                .build();
    }

    /** The name of each method in API rules, by its full name. */
    Map<String, ApiGroup> groups() {
        return Map.copyOf(groups);
    }

    ServerServiceDefinition service() {
        // For gRPC's reflection. The generated descriptor of the service would load the messages of methods that Inlay
        // lacks.
        ProtoFileDescriptorSupplier schema = () -> DaprProtos.getDescriptor();
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(DaprGrpc.SERVICE_NAME).setSchemaDescriptor(schema);
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(service::addMethod);
        return service.build();
    }

    /** Registers what ends the streams for which the server must not wait when it stops. */
    void beforeStop(Runnable action) {
        stopActions.add(action);
    }

    void endStreams() {
        stopActions.forEach(Runnable::run);
    }
}
