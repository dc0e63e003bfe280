package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Empty;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.Shutdown;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprProtos.ShutdownRequest;
import io.grpc.Metadata;
import io.grpc.ServerCallHandler;
import java.util.List;
import reactor.core.publisher.Mono;

/** Collects the methods of the building blocks and those of the runtime. */
final class DaprService {

    private static final Empty EMPTY = Empty.getDefaultInstance();
    private static final Metadata.Key<String> FORCE = Metadata.Key.of(Shutdown.FORCE, Metadata.ASCII_STRING_MARSHALLER);

    private DaprService() {}

    static DaprServiceBuilder methods(ApiBackend backend) {
        UnaryHandlers handlers = new UnaryHandlers(new GrpcErrors(backend.app(), backend.telemetry()));
        DaprServiceBuilder methods = new DaprServiceBuilder();
        List<GrpcBlock> blocks = GrpcBlocks.of(backend);
        blocks.forEach(block -> block.addTo(methods, handlers));
        addRuntime(methods, handlers, backend, blocks);
        return methods;
    }

    private static void addRuntime(
            DaprServiceBuilder methods, UnaryHandlers handlers, ApiBackend backend, List<GrpcBlock> blocks) {
        ApiGroup group = new ApiGroup("metadata", "v1.0");
        MetadataMethods metadata = new MetadataMethods(backend.metadata(), blocks);
        methods.add(group, DaprGrpc.getGetMetadataMethod(), handlers.of(metadata::get))
                .add(group, DaprGrpc.getSetMetadataMethod(), handlers.of(metadata::set))
                .add(
                        new ApiGroup("shutdown", "v1.0"),
                        DaprGrpc.getShutdownMethod(),
                        shutdown(handlers, backend.shutdown()));
    }

    private static ServerCallHandler<ShutdownRequest, Empty> shutdown(UnaryHandlers handlers, Shutdown shutdown) {
        return (call, metadata) -> handlers.of(
                        (ShutdownRequest request) ->
                                Mono.<Empty>fromRunnable(() -> shutdown.startOrForce(metadata.get(FORCE))),
                        EMPTY)
                .startCall(call, metadata);
    }
}
