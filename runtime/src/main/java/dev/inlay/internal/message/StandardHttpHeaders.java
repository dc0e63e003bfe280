package dev.inlay.internal.message;

import java.util.Set;

/**
 * Headers with a standard meaning in HTTP. Dapr prefixes them with {@code dapr-} when it converts headers to gRPC
 * metadata, where the names have another meaning or none.
 */
public final class StandardHttpHeaders {

    private static final Set<String> NAMES = Set.of(
            "accept",
            "accept-charset",
            "accept-language",
            "accept-ranges",
            "cache-control",
            "connection",
            "content-length",
            "content-type",
            "cookie",
            "date",
            "expect",
            "from",
            "host",
            "if-match",
            "if-modified-since",
            "if-none-match",
            "if-schedule-tag-match",
            "if-unmodified-since",
            "keep-alive",
            "max-forwards",
            "origin",
            "pragma",
            "proxy-connection",
            "referer",
            "transfer-encoding",
            "upgrade",
            "via",
            "warning");

    private StandardHttpHeaders() {}

    /** Whether the header is one of them. */
    public static boolean contains(String lowerCaseName) {
        return NAMES.contains(lowerCaseName);
    }
}
