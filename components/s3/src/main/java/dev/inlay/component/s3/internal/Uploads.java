package dev.inlay.component.s3.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.aws.internal.SdkThreads;
import dev.inlay.binding.BindingRequest;
import dev.inlay.internal.file.ConfinedFolder;
import dev.inlay.internal.text.PaddedBase64;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** Stores objects. */
final class Uploads {

    /** What S3 accepts in one request. */
    private static final long MAX_BYTES = 5L << 30;

    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");

    private final Bucket bucket;
    private final S3Settings settings;

    Uploads(Bucket bucket, S3Settings settings) {
        this.bucket = bucket;
        this.settings = settings;
    }

    Mono<PutObjectResponse> data(BindingRequest request, String key, String contentType, byte[] data) {
        byte[] content = settings.flag("decodeBase64", request) ? PaddedBase64.decode(data) : data;
        if (content == null) {
            throw invalidRequest("the data are not base64, but decodeBase64 is set");
        }
        return bucket.put(
                key, options(request, contentType), AsyncRequestBody.fromBytesUnsafe(content), content.length);
    }

    Mono<PutObjectResponse> file(BindingRequest request, String key, String contentType, Callable<Path> finder) {
        return SdkThreads.blocking(() -> {
                    Path file = finder.call();
                    if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                        throw invalidRequest("filePath is " + file + " (expected: an existing file of at most 5 GiB)");
                    }
                    return settings.flag("decodeBase64", request)
                            ? data(request, key, contentType, ConfinedFolder.read(file))
                            : bucket.put(key, options(request, contentType), AsyncRequestBody.fromFile(file), 0);
                })
                .flatMap(Function.identity());
    }

    private PutObjectRequest.Builder options(BindingRequest request, String contentType) {
        String tags = request.metadata().get("tags");
        return PutObjectRequest.builder()
                .contentType(header("Content-Type", contentType))
                .storageClass(header("storageClass", settings.text("storageClass", request)))
                .tagging(tags == null ? null : tagging(tags));
    }

    private static @Nullable String header(String name, String value) {
        if (!PRINTABLE.matcher(value.strip()).matches()) {
            throw invalidRequest(name + " is not valid (expected: one line of ASCII)");
        }
        return value.isBlank() ? null : value.strip();
    }

    private static String tagging(String tags) {
        List<String> pairs = new ArrayList<>();
        for (String tag : tags.split(",", -1)) {
            String[] pair = tag.split("=", 2);
            if (pair.length != 2 || pair[0].isBlank() || pair[1].isBlank()) {
                throw invalidRequest("invalid tag format (expected: key=value, separated by commas)");
            }
            pairs.add(escape(pair[0]) + "=" + escape(pair[1]));
        }
        return String.join("&", pairs);
    }

    private static String escape(String text) {
        return URLEncoder.encode(text.strip(), UTF_8).replace("+", "%20");
    }
}
