package dev.inlay.internal.network.api.http;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.Json;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.message.InvokeResponse;
import dev.inlay.secret.SecretClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/** The routes for secrets. */
final class SecretEndpoints implements HttpBlock {

    private final SecretClient secrets;

    SecretEndpoints(ApiBackend backend) {
        this.secrets = backend.client(SecretClient.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GetBulkSecret", "GET", "v1.0/secrets/{secretStoreName}/bulk", this::getAll),
                Route.of("GetSecret", "GET", "v1.0/secrets/{secretStoreName}/{key}", this::get));
    }

    private Mono<InvokeResponse> get(ApiCall call) {
        return secrets.get(call.parameter("secretStoreName"), call.parameter("key"), call.metadata())
                .map(entries -> answer(entries, json -> Json.writeStrings(json, new TreeMap<>(entries))))
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> getAll(ApiCall call) {
        return secrets.getAll(call.parameter("secretStoreName"), call.metadata())
                .map(all -> answer(all, json -> write(json, new TreeMap<>(all))))
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    private static InvokeResponse answer(Map<?, ?> secrets, Json.Content content) {
        return secrets.isEmpty() ? Responses.NO_CONTENT : Responses.json(200, Json.write(content));
    }

    private static void write(JsonGenerator json, Map<String, Map<String, String>> all) throws IOException {
        json.writeStartObject();
        for (Map.Entry<String, Map<String, String>> secret : all.entrySet()) {
            json.writeFieldName(secret.getKey());
            Json.writeStrings(json, new TreeMap<>(secret.getValue()));
        }
        json.writeEndObject();
    }
}
