package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprSecretProtos.GetBulkSecretRequest;
import dev.inlay.protocol.internal.api.DaprSecretProtos.GetBulkSecretResponse;
import dev.inlay.protocol.internal.api.DaprSecretProtos.GetSecretRequest;
import dev.inlay.protocol.internal.api.DaprSecretProtos.GetSecretResponse;
import dev.inlay.protocol.internal.api.DaprSecretProtos.SecretResponse;
import dev.inlay.secret.SecretClient;
import reactor.core.publisher.Mono;

/** The methods for secrets. */
final class SecretMethods implements GrpcBlock {

    private final SecretClient secrets;

    SecretMethods(ApiBackend backend) {
        this.secrets = backend.client(SecretClient.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        ApiGroup group = new ApiGroup("secrets", "v1.0");
        methods.add(
                        group,
                        DaprGrpc.getGetSecretMethod(),
                        handlers.of(this::get, GetSecretResponse.getDefaultInstance()))
                .add(
                        group,
                        DaprGrpc.getGetBulkSecretMethod(),
                        handlers.of(this::getAll, GetBulkSecretResponse.getDefaultInstance()));
    }

    Mono<GetSecretResponse> get(GetSecretRequest request) {
        return secrets.get(request.getStoreName(), request.getKey(), request.getMetadataMap())
                .map(entries ->
                        GetSecretResponse.newBuilder().putAllData(entries).build());
    }

    Mono<GetBulkSecretResponse> getAll(GetBulkSecretRequest request) {
        return secrets.getAll(request.getStoreName(), request.getMetadataMap()).map(all -> {
            GetBulkSecretResponse.Builder response = GetBulkSecretResponse.newBuilder();
            all.forEach((name, entries) -> response.putData(
                    name, SecretResponse.newBuilder().putAllSecrets(entries).build()));
            return response.build();
        });
    }
}
