package dev.inlay.component.s3.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.aws.internal.SdkThreads;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.binding.Payload;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.support.ContentType;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.text.QuotedText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** The operations of the binding. Each may throw before it returns its publisher. */
final class ObjectOperations {

    private static final Duration MAX_VALIDITY = Duration.ofDays(7);
    private static final int BULK_CONCURRENCY = 10;
    private static final int MAX_BULK_CONCURRENCY = 64;
    private static final byte[] JSON_NULL = "null".getBytes(UTF_8);

    private final Bucket bucket;
    private final S3Settings settings;
    private final Uploads uploads;
    private final FileRoot files;

    ObjectOperations(Bucket bucket, S3Settings settings) {
        this.bucket = bucket;
        this.settings = settings;
        this.uploads = new Uploads(bucket, settings);
        this.files = new FileRoot(settings.text("fileRoot"));
    }

    Mono<BindingResponse> invoke(BindingRequest request) {
        String key = request.metadata().getOrDefault("key", "");
        return switch (request.operation()) {
            case "create" -> create(request, key.isEmpty() ? UUID.randomUUID().toString() : key);
            case "get" -> get(request, key).map(data -> new BindingResponse(data, Map.of()));
            case "delete" -> bucket.delete(key).then(Mono.empty());
            case "list" ->
                bucket.list(Listings.request(Payload.of(request.data()))).map(page -> json(Listings.response(page)));
            case "presign" -> bucket.presign(key, validity(request)).map(url -> json(Map.of("presignURL", url)));
            case "bulkGet" -> bulk(request, "items", item -> getItem(request, item));
            case "bulkCreate" -> bulk(request, "items", item -> createItem(request, item));
            case "bulkDelete" ->
                bulk(request, "keys", item -> bucket.delete(item.text("key")).thenReturn(Map.of()));
            default -> throw invalidRequest("unsupported operation " + request.operation());
        };
    }

    private Mono<BindingResponse> create(BindingRequest request, String key) {
        Mono<String> url =
                settings.text("presignTTL", request).isEmpty() ? Mono.just("") : bucket.presign(key, validity(request));
        return upload(request, key)
                .flatMap(stored -> Mono.zip(bucket.location(key), url, (location, presigned) -> {
                    Map<String, @Nullable Object> result = new LinkedHashMap<>();
                    result.put("location", location);
                    result.put("versionID", stored.versionId());
                    if (!presigned.isEmpty()) {
                        result.put("presignURL", presigned);
                    }
                    return new BindingResponse(JsonCodec.standard().encode(result), Map.of("key", key));
                }));
    }

    private Mono<PutObjectResponse> upload(BindingRequest request, String key) {
        String contentType = request.metadata().getOrDefault("Content-Type", "");
        String ofCaller = request.metadata().getOrDefault("filePath", "");
        if (!ofCaller.isEmpty()) {
            return uploads.file(request, key, contentType, () -> files.resolve(ofCaller));
        }
        if (!settings.text("filePath").isEmpty()) {
            return uploads.file(request, key, contentType, () -> Path.of(settings.text("filePath")));
        }
        boolean isEncoded = settings.flag("decodeBase64", request);
        return DataOrigin.ask(origin -> uploads.data(
                request,
                key,
                contentType,
                origin.mayBeQuoted() || isEncoded ? unquoted(request.data()) : request.data()));
    }

    private static byte[] unquoted(byte[] data) {
        return Arrays.equals(data, JSON_NULL) ? new byte[0] : QuotedText.unquote(data);
    }

    private Mono<byte[]> get(BindingRequest request, String key) {
        return bucket.get(key)
                .map(data -> settings.flag("encodeBase64", request)
                        ? Base64.getEncoder().encode(data)
                        : data);
    }

    private Duration validity(BindingRequest request) {
        String text = settings.text("presignTTL", request);
        if (text.isEmpty()) {
            throw invalidRequest("required metadata 'presignTTL' missing");
        }
        try {
            Duration validity = Durations.parseOrSeconds(text);
            if (validity.toSeconds() >= 1 && validity.compareTo(MAX_VALIDITY) <= 0) {
                return validity;
            }
        } catch (IllegalArgumentException e) {
            // The same cure as below.
        }
        throw invalidRequest("presignTTL is not valid (expected: a duration from 1s to 168h)");
    }

    private Mono<Map<String, String>> getItem(BindingRequest request, Payload item) {
        String file = item.find("filePath");
        Mono<byte[]> data = get(request, item.text("key"));
        if (file == null) {
            return data.map(bytes -> bytes.length == 0 ? Map.of() : Map.of("data", text(bytes)));
        }
        return SdkThreads.blocking(() -> files.resolve(file))
                .then(data)
                .flatMap(bytes -> SdkThreads.blocking(() -> files.write(file, bytes)))
                .thenReturn(Map.of());
    }

    private static String text(byte[] content) {
        String text = ContentType.TEXT.asUtf8(content);
        if (text == null) {
            throw invalidRequest("the object is not text in UTF-8 (cure: encodeBase64, or a filePath)");
        }
        return text;
    }

    private Mono<Map<String, String>> createItem(BindingRequest request, Payload item) {
        String key = item.text("key");
        String file = item.find("filePath");
        if (file == null && item.find("data") == null) {
            throw invalidRequest("either data or filePath is required");
        }
        Mono<PutObjectResponse> upload = file != null
                ? uploads.file(request, key, item.text("contentType"), () -> files.resolve(file))
                : uploads.data(
                        request,
                        key,
                        item.text("contentType"),
                        item.text("data").getBytes(UTF_8));
        return upload.then(bucket.location(key)).map(location -> Map.of("location", location));
    }

    /** The results are in the order of the items. An item that fails has an error, and does not stop the others. */
    private static Mono<BindingResponse> bulk(
            BindingRequest request, String list, Function<Payload, Mono<Map<String, String>>> operation) {
        Payload payload = Payload.of(request.data());
        int concurrency = payload.number("concurrency", BULK_CONCURRENCY);
        if (concurrency < 1) {
            throw invalidRequest("concurrency must be greater than 0, got " + concurrency);
        }
        List<Payload> items = payload.requiredItems(list).stream()
                .map(item -> new Payload(item instanceof String ? Map.of("key", item) : item))
                .toList();
        // A key that is no string fails the request before anything has changed.
        items.forEach(item -> item.text("key"));
        Flux<Map<String, String>> results = Flux.fromIterable(items)
                .flatMapSequential(item -> outcome(item, operation), Math.min(concurrency, MAX_BULK_CONCURRENCY));
        return BulkLimits.collect(
                        results,
                        result -> 256 + 2L * result.getOrDefault("data", "").length())
                .map(ObjectOperations::json);
    }

    private static Mono<Map<String, String>> outcome(
            Payload item, Function<Payload, Mono<Map<String, String>>> operation) {
        String key = item.text("key");
        return Mono.defer(() -> key.isEmpty() ? Mono.just(Map.of("error", "key is required")) : operation.apply(item))
                .onErrorResume(error -> Mono.just(Map.of("error", ErrorMessages.of(error))))
                .map(fields -> {
                    Map<String, String> result = new LinkedHashMap<>(Map.of("key", key));
                    result.putAll(fields);
                    return result;
                });
    }

    private static BindingResponse json(Object value) {
        return new BindingResponse(JsonCodec.standard().encode(value), Map.of());
    }
}
