package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Empty;
import dev.inlay.internal.support.Durations;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.AppConnectionHealthProperties;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.AppConnectionProperties;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataRequest;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.RegisteredComponents;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.SetMetadataRequest;
import java.util.List;
import reactor.core.publisher.Mono;

/** The methods for the runtime's metadata. */
record MetadataMethods(MetadataClient metadata, List<GrpcBlock> blocks) {

    Mono<GetMetadataResponse> get(GetMetadataRequest request) {
        return Mono.fromSupplier(() -> response(metadata.get()));
    }

    Mono<Empty> set(SetMetadataRequest request) {
        return Mono.fromSupplier(() -> {
            metadata.put(request.getKey(), request.getValue());
            return Empty.getDefaultInstance();
        });
    }

    private GetMetadataResponse response(RuntimeMetadata runtime) {
        GetMetadataResponse.Builder response = GetMetadataResponse.newBuilder()
                .setId(runtime.appId())
                .setRuntimeVersion(runtime.runtimeVersion())
                .addAllEnabledFeatures(runtime.enabledFeatures())
                .putAllExtendedMetadata(runtime.extended());
        for (RuntimeMetadata.LoadedComponent component : runtime.components()) {
            response.addRegisteredComponents(RegisteredComponents.newBuilder()
                    .setName(component.name())
                    .setType(component.type())
                    .setVersion(component.version())
                    .addAllCapabilities(component.capabilities()));
        }
        blocks.forEach(block -> block.addMetadata(response));
        RuntimeMetadata.AppConnection app = runtime.app();
        if (app != null) {
            response.setAppConnectionProperties(connection(app));
        }
        return response.build();
    }

    private static AppConnectionProperties.Builder connection(RuntimeMetadata.AppConnection app) {
        AppConnectionProperties.Builder connection = AppConnectionProperties.newBuilder()
                .setPort(app.port())
                .setProtocol(app.protocol())
                .setChannelAddress(app.channelAddress())
                .setMaxConcurrency(app.maxConcurrency());
        RuntimeMetadata.AppHealth health = app.health();
        if (health != null) {
            connection.setHealth(AppConnectionHealthProperties.newBuilder()
                    .setHealthCheckPath(health.path())
                    .setHealthProbeInterval(Durations.format(health.interval()))
                    .setHealthProbeTimeout(Durations.format(health.timeout()))
                    .setHealthThreshold(health.threshold()));
        }
        return connection;
    }
}
