package dev.inlay.app;

import dev.inlay.annotation.InternalApi;
import dev.inlay.message.GrpcNames;
import dev.inlay.message.HopByHopHeaders;
import dev.inlay.message.MessageHeaders;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the headers that an application that speaks HTTP receives. The rules are Dapr's: hop-by-hop headers are
 * removed, gRPC's own names are changed, and a trace context in {@code grpc-trace-bin} becomes a {@code traceparent}.
 * Headers that HTTP cannot transport are left out, since others, such as the metadata of a broker's message, may have any
 * name: one of them must not make the whole request impossible.
 */
@InternalApi
public final class HttpAppHeaders {

    private static final String TRACE_PARENT = "traceparent";
    private static final String TRACE_BIN = "grpc-trace-bin";
    private static final Set<String> REMOVED = Set.of("destination-app-id", "content-length");

    private HttpAppHeaders() {}

    /** The headers to send to the application. */
    public static MessageHeaders of(MessageHeaders headers) {
        HopByHopHeaders hopByHop = HopByHopHeaders.of(headers.all("connection"));
        MessageHeaders.Builder result = MessageHeaders.builder();
        headers.forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            String httpName = GrpcNames.toHttp(name);
            if (httpName != null && isName(httpName) && !hopByHop.contains(lower) && !REMOVED.contains(lower)) {
                values.stream().filter(HttpAppHeaders::isValue).forEach(value -> result.add(httpName, value));
            }
        });
        String trace = headers.contains(TRACE_PARENT) ? null : traceParent(headers.first(TRACE_BIN));
        return trace == null ? result.build() : result.set(TRACE_PARENT, trace).build();
    }

    /** Text as UTF-8, with one character for each byte, which is how headers are written. */
    static String utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length == text.length() ? text : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The value for a connection, which would have question marks for the characters that are not one byte. */
    static String writable(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) > 0xff) {
                return utf8(value);
            }
        }
        return value;
    }

    private static boolean isName(String name) {
        return !name.isEmpty() && HttpHeaderValidationUtil.validateToken(name) < 0;
    }

    private static boolean isValue(String value) {
        return HttpHeaderValidationUtil.validateValidHeaderValue(value) < 0;
    }

    private static @Nullable String traceParent(@Nullable String traceBin) {
        if (traceBin == null) {
            return null;
        }
        try {
            return TraceContextBinary.decode(Base64.getDecoder().decode(traceBin));
        } catch (IllegalArgumentException e) {
            return null; // ignore an unreadable trace context
        }
    }
}
