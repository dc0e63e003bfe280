package dev.inlay.internal.network.api.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.error.CommonError;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.Json;
import dev.inlay.internal.endpoint.RequestBodies;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** The routes for locks. */
final class LockEndpoints implements HttpBlock {

    private final RawLockClient locks;

    private record Request(String resource, String owner, int expiryInSeconds) {}

    LockEndpoints(ApiBackend backend) {
        this.locks = backend.client(RawLockClient.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("TryLock", "POST", "v1.0-alpha1/lock/{storeName}", this::tryLock),
                Route.of("Unlock", "POST", "v1.0-alpha1/unlock/{storeName}", this::unlock));
    }

    private Mono<InvokeResponse> tryLock(ApiCall call) {
        return read(call, true)
                .flatMap(request -> locks.tryLock(
                        call.parameter("storeName"), request.resource(), request.owner(), request.expiryInSeconds()))
                .map(isLocked -> object(json -> json.writeBooleanField("success", isLocked)));
    }

    private Mono<InvokeResponse> unlock(ApiCall call) {
        return read(call, false)
                .flatMap(request -> locks.unlock(call.parameter("storeName"), request.resource(), request.owner()))
                .map(status -> object(json -> json.writeNumberField("status", number(status))));
    }

    private static int number(UnlockStatus status) {
        return switch (status) {
            case SUCCESS -> 0;
            case LOCK_DOES_NOT_EXIST -> 1;
            case LOCK_BELONGS_TO_OTHERS -> 2;
        };
    }

    private static InvokeResponse object(Json.Content field) {
        return Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            field.writeTo(json);
            json.writeEndObject();
        }));
    }

    private static Mono<Request> read(ApiCall call, boolean hasExpiry) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .map(body -> body.length == 0
                        ? new Request("", "", 0)
                        : RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> read(json, hasExpiry)));
    }

    /** The body is the JSON form of a protobuf message: a field has two names, and a number may be quoted. */
    private static Request read(JsonParser json, boolean hasExpiry) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw RequestBodies.unexpected(json, "the body", "an object");
        }
        String resource = "";
        String owner = "";
        int expiry = 0;
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            json.nextToken();
            switch (name) {
                case "resourceId", "resource_id" ->
                    resource = Objects.requireNonNullElse(RequestBodies.string(json, name), "");
                case "lockOwner", "lock_owner" ->
                    owner = Objects.requireNonNullElse(RequestBodies.string(json, name), "");
                case "expiryInSeconds", "expiry_in_seconds" -> expiry = hasExpiry ? seconds(json, name) : 0;
                default -> {}
            }
            json.skipChildren();
        }
        return new Request(resource, owner, expiry);
    }

    private static int seconds(JsonParser json, String field) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return 0;
        }
        double seconds = json.getText().matches("-?\\d{1,20}(\\.\\d{1,20})?([eE][-+]?\\d{1,3})?")
                ? Double.parseDouble(json.getText())
                : Double.NaN;
        if ((int) seconds != seconds) {
            throw RequestBodies.unexpected(json, field, "a whole number of seconds that fits into 32 bits");
        }
        return (int) seconds;
    }
}
