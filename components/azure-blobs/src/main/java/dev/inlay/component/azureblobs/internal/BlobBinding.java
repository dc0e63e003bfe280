package dev.inlay.component.azureblobs.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.binding.Payload;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.text.QuotedText;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import reactor.core.publisher.Mono;

/** Stores, reads, lists and deletes the blobs of one container. */
final class BlobBinding implements OutputBinding {

    private final Container container;
    private final Blobs blobs;

    private BlobBinding(ComponentContext context) {
        container = new Container(context);
        blobs = new Blobs(container, context.metadata());
    }

    static Component of(ComponentContext context) {
        return new BlobBinding(context);
    }

    @Override
    public Mono<Void> init() {
        return container.init();
    }

    @Override
    public Mono<Void> ping() {
        return container.ping();
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "delete", "list", "bulkGet", "bulkCreate", "bulkDelete", "presign");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        Map<String, String> metadata = request.metadata();
        return AzureCalls.start(() -> switch (request.operation()) {
            case "create" -> create(request);
            case "get" -> get(metadata);
            case "delete" ->
                blobs.delete(
                                Blobs.checked(metadata.get("blobName")),
                                Blobs.snapshots(metadata.getOrDefault("deleteSnapshots", "")))
                        .then(Mono.empty());
            case "list" -> new Listings(container).list(Payload.of(request.data()));
            case "bulkGet" -> new BulkOperations(container, blobs, Payload.of(request.data())).get();
            case "bulkCreate" -> new BulkOperations(container, blobs, Payload.of(request.data())).create();
            case "bulkDelete" -> new BulkOperations(container, blobs, Payload.of(request.data())).delete();
            case "presign" ->
                presign(Blobs.checked(metadata.get("blobName")), metadata.getOrDefault("signTTL", ""))
                        .map(url -> json(Map.of("presignURL", url), Map.of()));
            default ->
                throw invalidRequest(
                        "unsupported operation " + request.operation() + " (expected: one of " + operations() + ")");
        });
    }

    private Mono<BindingResponse> create(BindingRequest request) {
        Map<String, String> metadata = new HashMap<>(request.metadata());
        String given = Objects.toString(metadata.remove("blobName"), "");
        String ttl = Objects.toString(metadata.remove("signTTL"), "");
        String name = given.isEmpty() ? UUID.randomUUID().toString() : Blobs.checked(given);
        Mono<String> signed = ttl.isEmpty() ? Mono.just("") : presign(name, ttl);
        return blobs.put(name, QuotedText.unquote(request.data()), metadata)
                .then(signed)
                .map(url -> {
                    Map<String, String> created = new LinkedHashMap<>();
                    created.put("blobURL", container.url(name));
                    created.put("blobName", name);
                    if (!url.isEmpty()) {
                        created.put("presignURL", url);
                    }
                    return json(created, Map.of("blobName", name));
                });
    }

    private Mono<BindingResponse> get(Map<String, String> metadata) throws IOException {
        String name = Blobs.checked(metadata.get("blobName"));
        String path = metadata.getOrDefault("filePath", "");
        if (!path.isEmpty()) {
            return blobs.download(name, path).thenReturn(new BindingResponse(new byte[0], Map.of("filePath", path)));
        }
        String include = metadata.getOrDefault("includeMetadata", "");
        if (!include.isEmpty() && !BooleanText.isTrue(include) && !BooleanText.isFalse(include)) {
            throw invalidRequest("includeMetadata is not valid (expected: true or false)");
        }
        return blobs.get(name)
                .map(content -> new BindingResponse(
                        content.bytes(), BooleanText.isTrue(include) ? capitalized(content.metadata()) : Map.of()));
    }

    /** Dapr returns the names as Go spells headers. */
    private static Map<String, String> capitalized(Map<String, String> metadata) {
        Map<String, String> result = new HashMap<>();
        metadata.forEach((name, value) -> result.put(
                name.substring(0, 1).toUpperCase(Locale.ROOT)
                        + name.substring(1).toLowerCase(Locale.ROOT),
                value));
        return result;
    }

    private Mono<String> presign(String name, String ttl) {
        String problem = "signTTL is missing or not valid (expected: a positive duration such as 15m)";
        Duration validity;
        try {
            validity = Durations.parse(ttl);
        } catch (IllegalArgumentException e) {
            throw invalidRequest(problem);
        }
        if (validity.isNegative() || validity.isZero()) {
            throw invalidRequest(problem);
        }
        if (!container.canSign()) {
            throw invalidRequest(
                    "a URL cannot be signed without the account key (cure: set accountKey or connectionString)");
        }
        return container.presign(name, validity);
    }

    static BindingResponse json(Object value, Map<String, String> metadata) {
        return new BindingResponse(JsonCodec.standard().encode(value), metadata);
    }

    @Override
    public String address() {
        return container.address();
    }

    @Override
    public Mono<Void> close() {
        return container.close();
    }
}
