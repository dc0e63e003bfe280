package dev.inlay.internal.network.api.grpc;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.error.ConfigurationError;
import dev.inlay.internal.configuration.ApiSubscriptions;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.GetConfigurationRequest;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.GetConfigurationResponse;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.SubscribeConfigurationRequest;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.SubscribeConfigurationResponse;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.UnsubscribeConfigurationRequest;
import dev.inlay.protocol.internal.api.DaprConfigurationProtos.UnsubscribeConfigurationResponse;
import dev.inlay.protocol.internal.api.DaprGrpc;
import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCalls;
import java.util.Map;
import java.util.TreeMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The methods for configuration. */
final class ConfigurationMethods implements GrpcBlock {

    private final ApiBackend backend;
    private final ConfigurationClient client;
    private final ApiSubscriptions subscriptions;

    ConfigurationMethods(ApiBackend backend) {
        this.backend = backend;
        this.client = backend.client(ConfigurationClient.class);
        this.subscriptions = backend.client(ApiSubscriptions.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        ApiGroup stable = new ApiGroup("configuration", "v1.0");
        ApiGroup alpha = new ApiGroup("configuration", "v1.0-alpha1");
        ServerCallHandler<SubscribeConfigurationRequest, SubscribeConfigurationResponse> subscribe =
                ServerCalls.asyncServerStreamingCall(
                        (request, caller) -> ResponseStream.send(subscribe(request), caller, handlers.errors()));
        methods.add(stable, DaprGrpc.getGetConfigurationMethod(), handlers.of(this::get))
                .add(alpha, DaprGrpc.getGetConfigurationAlpha1Method(), handlers.of(this::get))
                .add(stable, DaprGrpc.getSubscribeConfigurationMethod(), subscribe)
                .add(alpha, DaprGrpc.getSubscribeConfigurationAlpha1Method(), subscribe)
                .add(stable, DaprGrpc.getUnsubscribeConfigurationMethod(), handlers.of(this::unsubscribe))
                .add(alpha, DaprGrpc.getUnsubscribeConfigurationAlpha1Method(), handlers.of(this::unsubscribe));
    }

    private Mono<GetConfigurationResponse> get(GetConfigurationRequest request) {
        return client.get(request.getStoreName(), request.getKeysList(), request.getMetadataMap())
                .map(items -> GetConfigurationResponse.newBuilder()
                        .putAllItems(convert(items))
                        .build());
    }

    private Flux<SubscribeConfigurationResponse> subscribe(SubscribeConfigurationRequest request) {
        return subscriptions.stream(request.getStoreName(), request.getKeysList(), request.getMetadataMap())
                .map(update -> SubscribeConfigurationResponse.newBuilder()
                        .setId(update.id())
                        .putAllItems(convert(update.items()))
                        .build());
    }

    private Mono<UnsubscribeConfigurationResponse> unsubscribe(UnsubscribeConfigurationRequest request) {
        UnsubscribeConfigurationResponse.Builder response = UnsubscribeConfigurationResponse.newBuilder();
        if (subscriptions.endStream(request.getId())) {
            return Mono.just(response.setOk(true).build());
        }
        backend.telemetry().errorReturned(ConfigurationError.UNSUBSCRIBE);
        return Mono.just(
                response.setMessage(ConfigurationError.UNSUBSCRIBE.text(request.getId(), "subscription does not exist"))
                        .build());
    }

    private static Map<String, CommonProtos.ConfigurationItem> convert(Map<String, ConfigurationItem> items) {
        Map<String, CommonProtos.ConfigurationItem> messages = new TreeMap<>();
        items.forEach((key, item) -> messages.put(
                key,
                CommonProtos.ConfigurationItem.newBuilder()
                        .setValue(item.value())
                        .setVersion(item.version())
                        .putAllMetadata(item.metadata())
                        .build()));
        return messages;
    }
}
