package dev.inlay.component.pluggable.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.components.v1.BulkGetSecretRequest;
import dev.inlay.protocol.components.v1.BulkGetSecretResponse;
import dev.inlay.protocol.components.v1.GetSecretRequest;
import dev.inlay.protocol.components.v1.GetSecretResponse;
import dev.inlay.protocol.components.v1.SecretStoreGrpc;
import dev.inlay.protocol.components.v1.SecretStoreInitRequest;
import dev.inlay.secret.SecretStore;
import io.grpc.Channel;
import java.util.LinkedHashMap;
import java.util.Map;
import reactor.core.publisher.Mono;

/** A secret store in a process of its own. */
final class PluggableSecretStore extends PluggableComponent implements SecretStore {

    PluggableSecretStore(ComponentContext context, ComponentSocket socket) {
        super(context, socket, SecretStoreGrpc.getPingMethod());
    }

    @Override
    Mono<Void> initialise(Channel channel) {
        SecretStoreInitRequest request =
                SecretStoreInitRequest.newBuilder().setMetadata(metadata()).build();
        return ReactiveCalls.unary(channel, SecretStoreGrpc.getInitMethod(), request)
                .then();
    }

    @Override
    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
        GetSecretRequest request = GetSecretRequest.newBuilder()
                .setKey(name)
                .putAllMetadata(metadata)
                .build();
        return process.call(SecretStoreGrpc.getGetMethod(), request)
                .map(GetSecretResponse::getDataMap)
                .filter(entries -> !entries.isEmpty());
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
        BulkGetSecretRequest request =
                BulkGetSecretRequest.newBuilder().putAllMetadata(metadata).build();
        return process.call(SecretStoreGrpc.getBulkGetMethod(), request).map(PluggableSecretStore::secrets);
    }

    private static Map<String, Map<String, String>> secrets(BulkGetSecretResponse response) {
        Map<String, Map<String, String>> secrets = new LinkedHashMap<>();
        response.getDataMap().forEach((name, secret) -> secrets.put(name, secret.getSecretsMap()));
        return secrets;
    }
}
