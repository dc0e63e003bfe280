package dev.inlay.component.s3.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.binding.Payload;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.Owner;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The request and response of {@code list}. Dapr's response has the names of Go's SDK, and null for an empty array. */
final class Listings {

    private static final int PAGE = 1000;

    private Listings() {}

    static ListObjectsRequest.Builder request(Payload payload) {
        int size = payload.number("maxResults", PAGE);
        return ListObjectsRequest.builder()
                .maxKeys(size < 1 ? PAGE : Math.min(size, PAGE))
                .marker(orNull(payload.text("marker")))
                .prefix(orNull(payload.text("prefix")))
                .delimiter(orNull(payload.text("delimiter")));
    }

    static Map<String, @Nullable Object> response(ListObjectsResponse page) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put(
                "CommonPrefixes",
                orNull(page.commonPrefixes().stream()
                        .map(common -> Map.of("Prefix", common.prefix()))
                        .toList()));
        json.put(
                "Contents",
                orNull(page.contents().stream().map(Listings::object).toList()));
        json.put("Delimiter", page.delimiter());
        json.put("IsTruncated", page.isTruncated());
        json.put("Marker", page.marker());
        json.put("MaxKeys", page.maxKeys());
        json.put("Name", page.name());
        json.put("NextMarker", nextMarker(page));
        json.put("Prefix", page.prefix());
        return json;
    }

    /** S3 sends one only if the request has a delimiter. */
    private static @Nullable String nextMarker(ListObjectsResponse page) {
        if (!Objects.requireNonNullElse(page.isTruncated(), false)) {
            return null;
        }
        if (page.nextMarker() != null && !page.nextMarker().isEmpty()) {
            return page.nextMarker();
        }
        return Stream.concat(
                        page.contents().stream().map(S3Object::key),
                        page.commonPrefixes().stream().map(CommonPrefix::prefix))
                .max(Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned))
                .orElse(null);
    }

    private static Map<String, @Nullable Object> object(S3Object object) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("ETag", object.eTag());
        json.put("Key", object.key());
        json.put("LastModified", Objects.toString(object.lastModified(), null));
        json.put("Owner", object.owner() == null ? null : owner(object.owner()));
        json.put("Size", object.size());
        json.put("StorageClass", object.storageClassAsString());
        return json;
    }

    private static Map<String, @Nullable Object> owner(Owner owner) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("DisplayName", owner.displayName());
        json.put("ID", owner.id());
        return json;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable List<?> orNull(List<?> list) {
        return list.isEmpty() ? null : list;
    }
}
