package dev.inlay.internal.message;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The headers that apply to a single connection and must not be forwarded: the standard ones, and those that a message
 * lists in {@code Connection}.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#section-7.6.1">RFC 9110, 7.6.1</a>
 */
public final class HopByHopHeaders {

    private static final Set<String> STANDARD_NAMES = Set.of(
            "connection",
            "keep-alive",
            "proxy-connection",
            "transfer-encoding",
            "upgrade",
            "http2-settings",
            "te",
            "trailer",
            "proxy-authorization",
            "proxy-authenticate");
    private static final HopByHopHeaders STANDARD = new HopByHopHeaders(Set.of());

    private final Set<String> listed;

    private HopByHopHeaders(Set<String> listed) {
        this.listed = listed;
    }

    /**
     * The hop-by-hop headers of a message.
     *
     * @param connection the values of its {@code Connection} header
     */
    public static HopByHopHeaders of(List<String> connection) {
        if (connection.isEmpty()) {
            return STANDARD;
        }
        Set<String> listed = new HashSet<>();
        for (String value : connection) {
            for (String name : value.split(",")) {
                listed.add(name.strip().toLowerCase(Locale.ROOT));
            }
        }
        // A caller must not remove what the runtime adds to its request, such as its app id.
        listed.removeIf(name -> name.startsWith("dapr-") || name.startsWith("inlay-"));
        return new HopByHopHeaders(listed);
    }

    /** Whether a header, given in lower case, is one of them. */
    public boolean contains(String lowerCaseName) {
        return STANDARD_NAMES.contains(lowerCaseName) || listed.contains(lowerCaseName);
    }
}
