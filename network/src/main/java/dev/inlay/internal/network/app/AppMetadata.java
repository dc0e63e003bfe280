package dev.inlay.internal.network.app;

import dev.inlay.internal.message.StandardHttpHeaders;
import dev.inlay.internal.support.PercentEncoding;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import io.grpc.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Converts the headers of a request into metadata for an application that speaks gRPC. The rules are Dapr's: names are
 * in lower case; standard HTTP headers get the prefix {@code dapr-}; values of {@code …-bin} are decoded; the trace
 * context is sent both as {@code traceparent} and as {@code grpc-trace-bin}.
 */
final class AppMetadata {

    private static final String TRACE_BIN = "grpc-trace-bin";

    /** Metadata that describes a single gRPC call and must not be copied to the next one. */
    private static final Set<String> CALL_SPECIFIC = Set.of(
            "destination-app-id",
            "content-type",
            "te",
            "user-agent",
            "grpc-timeout",
            "grpc-encoding",
            "grpc-accept-encoding",
            "grpc-status",
            "grpc-message",
            "grpc-status-details-bin");

    private AppMetadata() {}

    static Metadata of(InvokeRequest request) {
        Metadata metadata = new Metadata();
        request.headers().forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            if (StandardHttpHeaders.contains(lower)) {
                add(metadata, "dapr-" + lower, values);
            } else if (!isCallSpecific(lower)) {
                add(metadata, lower, values);
            }
        });
        if (request.body().length() > 0) {
            metadata.put(
                    key("dapr-content-length"), Long.toString(request.body().length()));
        }
        addTrace(metadata, request.headers());
        return metadata;
    }

    /** The metadata for an event, whose headers keep their names. */
    static Metadata ofEvent(MessageHeaders headers) {
        Metadata metadata = new Metadata();
        headers.forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            if (!isCallSpecific(lower)) {
                boolean isBinary = lower.endsWith(Metadata.BINARY_HEADER_SUFFIX);
                add(
                        metadata,
                        lower,
                        isBinary
                                ? values
                                : values.stream().map(AppMetadata::printable).toList());
            }
        });
        addTrace(metadata, headers);
        return metadata;
    }

    /** gRPC allows only printable ASCII in a value, and would replace the other characters. */
    private static String printable(String value) {
        return value.chars().allMatch(c -> c >= ' ' && c <= '~') ? value : PercentEncoding.encodeSegment(value);
    }

    static boolean isCallSpecific(String lowerCaseName) {
        return CALL_SPECIFIC.contains(lowerCaseName);
    }

    private static void add(Metadata metadata, String name, List<String> values) {
        if (!isMetadataName(name)) {
            return;
        }
        for (String value : values) {
            if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
                metadata.put(binaryKey(name), bytes(value));
            } else {
                metadata.put(key(name), value);
            }
        }
    }

    private static void addTrace(Metadata metadata, MessageHeaders headers) {
        String traceParent = headers.first("traceparent");
        byte[] bytes = traceParent == null ? null : TraceContextBinary.encode(traceParent);
        if (bytes != null) {
            metadata.discardAll(binaryKey(TRACE_BIN));
            metadata.put(binaryKey(TRACE_BIN), bytes);
        }
    }

    /** Binary values are base64 in HTTP headers. Any other text is sent as its UTF-8 bytes. */
    private static byte[] bytes(String value) {
        try {
            return Base64.getDecoder().decode(value);
        } catch (IllegalArgumentException e) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** HTTP header names may contain characters that gRPC rejects. */
    private static boolean isMetadataName(String lower) {
        return !lower.isEmpty()
                && lower.chars()
                        .allMatch(letter -> (letter >= 'a' && letter <= 'z')
                                || (letter >= '0' && letter <= '9')
                                || letter == '-'
                                || letter == '_'
                                || letter == '.');
    }

    static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static Metadata.Key<byte[]> binaryKey(String name) {
        return Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
    }
}
