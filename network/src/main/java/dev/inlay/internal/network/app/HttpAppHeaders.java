package dev.inlay.internal.network.app;

import dev.inlay.internal.message.GrpcNames;
import dev.inlay.internal.message.HopByHopHeaders;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the headers that an application that speaks HTTP receives. The rules are Dapr's: hop-by-hop headers are
 * removed, gRPC's own names are changed, and a trace context in {@code grpc-trace-bin} becomes a {@code traceparent}.
 * Headers that HTTP cannot transport are left out, since others, such as the metadata of a broker's message, may have any
 * name: one of them must not make the whole request impossible.
 */
public final class HttpAppHeaders {

    private static final String TRACE_PARENT = "traceparent";
    private static final String TRACE_BIN = "grpc-trace-bin";
    private static final Set<String> REMOVED = Set.of("destination-app-id", "content-length");

    /** Prefix of the headers that Netty adds to HTTP/2 messages. */
    private static final String NETTY_HTTP2_PREFIX = "x-http2-";

    private HttpAppHeaders() {}

    /** The headers to send to the application. */
    public static MessageHeaders of(MessageHeaders headers) {
        HopByHopHeaders hopByHop = HopByHopHeaders.of(headers.all("connection"));
        MessageHeaders.Builder result = MessageHeaders.builder();
        headers.forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            String httpName = GrpcNames.toHttp(name);
            if (httpName != null && isName(httpName) && !hopByHop.contains(lower) && !REMOVED.contains(lower)) {
                for (int i = 0; i < values.size(); i++) {
                    if (isValue(values.get(i))) {
                        result.add(httpName, values.get(i));
                    }
                }
            }
        });
        String trace = headers.contains(TRACE_PARENT) ? null : traceParent(headers.first(TRACE_BIN));
        return trace == null ? result.build() : result.set(TRACE_PARENT, trace).build();
    }

    /** Writes the headers of a request, with its length if that is known. They replace those with the same names, except the host. */
    static void write(InvokeRequest request, HttpHeaders fields) {
        of(request.headers()).forEach((name, values) -> {
            if (!name.equalsIgnoreCase("host")) {
                fields.set(name, writable(values.get(0)));
                for (int i = 1; i < values.size(); i++) {
                    fields.add(name, writable(values.get(i)));
                }
            }
        });
        long length = request.body().length();
        if (length >= 0) {
            fields.set(HttpHeaderNames.CONTENT_LENGTH, Long.toString(length));
        }
    }

    /** Returns the headers of a response, without those of the connection and the length. */
    static MessageHeaders read(HttpHeaders fields) {
        HopByHopHeaders hopByHop = HopByHopHeaders.of(fields.getAll(HttpHeaderNames.CONNECTION));
        MessageHeaders.Builder headers = MessageHeaders.builder();
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = fields.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> field = all.next();
            String name = field.getKey().toString();
            String lower = name.toLowerCase(Locale.ROOT);
            if (!hopByHop.contains(lower) && !lower.equals("content-length") && !lower.startsWith(NETTY_HTTP2_PREFIX)) {
                headers.add(name, field.getValue().toString());
            }
        }
        return headers.build();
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
