package dev.inlay.internal.peer;

import dev.inlay.internal.message.HopByHopHeaders;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.peer.ListStringValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Converts headers to and from the internal protocol. Hop-by-hop headers are removed in both directions. */
public final class PeerHeaders {

    static final String CONTENT_TYPE = "content-type";
    /**
     * Must have this case. Daprd recognizes standard HTTP headers by it and would forward another case to a gRPC
     * application, which would take it for the length of the frame.
     */
    static final String SENT_CONTENT_LENGTH = "Content-Length";

    /** The path as the caller encoded it, where the message's method, which is decoded, does not tell. */
    public static final String ENCODED_METHOD = "inlay-encoded-method";

    private static final String CONTENT_LENGTH = "content-length";

    private static final Set<String> READ_SEPARATELY =
            Set.of(CONTENT_TYPE, CONTENT_LENGTH, ENCODED_METHOD, "destination-app-id");

    private PeerHeaders() {}

    /** Writes all headers except hop-by-hop ones. */
    static void toWire(MessageHeaders headers, BiConsumer<String, ListStringValue> wire) {
        HopByHopHeaders hopByHop = HopByHopHeaders.of(headers.all("connection"));
        headers.forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            if (!hopByHop.contains(lower)
                    && !lower.equals("host")
                    && !lower.equals(CONTENT_LENGTH)
                    && !lower.equals(ENCODED_METHOD)) {
                wire.accept(
                        name, ListStringValue.newBuilder().addAllValues(values).build());
            }
        });
    }

    /**
     * Reads the headers except content type and length, which are read separately. Names that gRPC reserves are kept;
     * how to convert them depends on the receiver's protocol.
     */
    static MessageHeaders.Builder fromWire(Map<String, ListStringValue> wire) {
        HopByHopHeaders hopByHop = HopByHopHeaders.of(all(wire, "connection"));
        MessageHeaders.Builder headers = MessageHeaders.builder();
        wire.forEach((name, values) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            if (!hopByHop.contains(lower) && !READ_SEPARATELY.contains(lower)) {
                values.getValuesList().forEach(value -> headers.add(name, value));
            }
        });
        return headers;
    }

    /** The first value of a header, whose name can have any case; empty if there is none. */
    public static String first(Map<String, ListStringValue> wire, String name) {
        List<String> values = all(wire, name);
        return values.isEmpty() ? "" : values.get(0);
    }

    /** The announced length; -1 if it is missing or invalid. */
    public static long contentLength(Map<String, ListStringValue> wire) {
        String text = first(wire, CONTENT_LENGTH);
        if (text.isEmpty() || text.length() > 18) {
            return -1;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return -1;
            }
        }
        return Long.parseLong(text);
    }

    private static List<String> all(Map<String, ListStringValue> wire, String name) {
        ListStringValue exact = wire.get(name);
        if (exact != null) {
            return exact.getValuesList();
        }
        for (Map.Entry<String, ListStringValue> entry : wire.entrySet()) {
            if (entry.getKey().equalsIgnoreCase(name)) {
                return entry.getValue().getValuesList();
            }
        }
        return List.of();
    }
}
