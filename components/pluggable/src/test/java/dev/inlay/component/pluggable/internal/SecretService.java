package dev.inlay.component.pluggable.internal;

import dev.inlay.protocol.components.v1.BulkGetSecretRequest;
import dev.inlay.protocol.components.v1.BulkGetSecretResponse;
import dev.inlay.protocol.components.v1.GetSecretRequest;
import dev.inlay.protocol.components.v1.GetSecretResponse;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import dev.inlay.protocol.components.v1.SecretResponse;
import dev.inlay.protocol.components.v1.SecretStoreGrpc.SecretStoreImplBase;
import dev.inlay.protocol.components.v1.SecretStoreInitRequest;
import dev.inlay.protocol.components.v1.SecretStoreInitResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;

/** The service of a pluggable secret store. Refuses to be initialised without the metadata {@code vault}. */
final class SecretService extends SecretStoreImplBase {

    private final Map<String, Map<String, String>> secrets;

    SecretService(Map<String, Map<String, String>> secrets) {
        this.secrets = secrets;
    }

    private static <A> void respond(A response, StreamObserver<A> observer) {
        observer.onNext(response);
        observer.onCompleted();
    }

    @Override
    public void init(SecretStoreInitRequest request, StreamObserver<SecretStoreInitResponse> observer) {
        if (request.getMetadata().containsProperties("vault")) {
            respond(SecretStoreInitResponse.getDefaultInstance(), observer);
        } else {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("metadata vault is missing")
                    .asException());
        }
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        respond(PingResponse.getDefaultInstance(), observer);
    }

    @Override
    public void get(GetSecretRequest request, StreamObserver<GetSecretResponse> observer) {
        Map<String, String> entries = secrets.getOrDefault(request.getKey(), Map.of());
        respond(GetSecretResponse.newBuilder().putAllData(entries).build(), observer);
    }

    @Override
    public void bulkGet(BulkGetSecretRequest request, StreamObserver<BulkGetSecretResponse> observer) {
        BulkGetSecretResponse.Builder response = BulkGetSecretResponse.newBuilder();
        secrets.forEach((name, entries) -> response.putData(
                name, SecretResponse.newBuilder().putAllSecrets(entries).build()));
        respond(response.build(), observer);
    }
}
