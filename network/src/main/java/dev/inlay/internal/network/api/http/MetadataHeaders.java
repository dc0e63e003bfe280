package dev.inlay.internal.network.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the metadata of a binding's response that are sent as headers. A client that refuses the headers reports a failure although the
 * operation has taken effect, and may repeat the operation.
 */
final class MetadataHeaders {

    /** Node.js accepts 16 KiB of headers. */
    private static final int MAX_BYTES = 15 << 10;

    /** The prefix of the name, and the 32 bytes that HTTP/2 counts for each header. */
    private static final int OVERHEAD = "metadata.".length() + 32;

    private MetadataHeaders() {}

    /** The metadata without the largest entries, as far as those exceed the limit. */
    static Map<String, String> fitting(Map<String, String> metadata) {
        List<Map.Entry<String, String>> smallestFirst = metadata.entrySet().stream()
                .sorted(Comparator.comparingLong(MetadataHeaders::size).thenComparing(Map.Entry.comparingByKey()))
                .toList();
        Map<String, String> fitting = new LinkedHashMap<>();
        long bytes = 0;
        for (Map.Entry<String, String> entry : smallestFirst) {
            bytes += size(entry);
            if (bytes > MAX_BYTES) {
                break;
            }
            fitting.put(entry.getKey(), entry.getValue());
        }
        return fitting;
    }

    private static long size(Map.Entry<String, String> entry) {
        return (long) OVERHEAD + entry.getKey().length() + entry.getValue().getBytes(UTF_8).length;
    }
}
