package dev.inlay.internal.network.api.http;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.error.ConfigurationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.configuration.ApiSubscriptions;
import dev.inlay.internal.configuration.ItemsJson;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.Json;
import dev.inlay.internal.endpoint.QueryString;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.message.InvokeResponse;
import dev.inlay.metadata.RuntimeMetadata;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** The routes for configuration. */
final class ConfigurationEndpoints implements HttpBlock {

    private final ApiBackend backend;
    private final ConfigurationClient client;
    private final ApiSubscriptions subscriptions;

    ConfigurationEndpoints(ApiBackend backend) {
        this.backend = backend;
        this.client = backend.client(ConfigurationClient.class);
        this.subscriptions = backend.client(ApiSubscriptions.class);
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        for (String version : List.of("v1.0-alpha1", "v1.0")) {
            String store = version + "/configuration/{storeName}";
            routes.add(Route.of("GetConfiguration", "GET", store, this::get));
            routes.add(Route.of("SubscribeConfiguration", "GET", store + "/subscribe", this::subscribe));
            routes.add(Route.of(
                    "UnsubscribeConfiguration",
                    "GET",
                    store + "/{configurationSubscribeID}/unsubscribe",
                    this::unsubscribe));
        }
        return routes;
    }

    private static List<String> keys(ApiCall call) {
        return QueryString.all(call.request().query(), "key");
    }

    private Mono<InvokeResponse> get(ApiCall call) {
        return client.get(call.parameter("storeName"), keys(call), call.metadata())
                .map(items -> items.isEmpty() ? Responses.NO_CONTENT : Responses.json(200, ItemsJson.of(items)));
    }

    private Mono<InvokeResponse> subscribe(ApiCall call) {
        RuntimeMetadata.AppConnection application = backend.metadata().get().app();
        boolean expectsApplication = application != null && application.port() > 0;
        return subscriptions
                .deliver(call.parameter("storeName"), keys(call), call.metadata(), expectsApplication)
                .map(id -> object(200, json -> json.writeStringField("id", id)));
    }

    /** Dapr's error for an unknown id has no code. */
    private Mono<InvokeResponse> unsubscribe(ApiCall call) {
        return subscriptions
                .endDelivery(call.parameter("storeName"), call.parameter("configurationSubscribeID"))
                .then(Mono.fromSupplier(() -> object(200, json -> json.writeBooleanField("ok", true))))
                .onErrorResume(
                        error ->
                                error instanceof InlayException known && known.code() == ConfigurationError.UNSUBSCRIBE,
                        error -> Mono.just(object(500, json -> json.writeStringField("message", error.getMessage()))));
    }

    private static InvokeResponse object(int status, Json.Content field) {
        return Responses.json(status, Json.write(json -> {
            json.writeStartObject();
            field.writeTo(json);
            json.writeEndObject();
        }));
    }
}
