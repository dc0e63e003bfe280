package dev.inlay.peer;

import java.util.Set;

/**
 * The address at which an instance accepts calls from other instances.
 *
 * @param host host name or IP address; IPv6 without brackets
 * @param port the internal gRPC port
 */
public record PeerAddress(String host, int port) {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    /**
     * Parses the format of {@link #toString()}.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static PeerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(colon, 0));
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (!host.isEmpty() && port >= 0 && port <= 65_535) {
                return new PeerAddress(host, port);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not an address (expected: host and port, as 10.0.0.1:50002)");
    }

    /** Whether both are the same, or the same port of this machine under different names. */
    public boolean isSameAs(PeerAddress other) {
        return equals(other) || (port == other.port && LOOPBACK.contains(host) && LOOPBACK.contains(other.host));
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
