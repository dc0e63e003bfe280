package dev.inlay.component.mqtt.internal;

import dev.inlay.component.InvalidComponentException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the server is, and how to log in. Absent parts are empty.
 *
 * @param path of a WebSocket, without the first slash
 * @param query of a WebSocket
 */
record ServerUrl(
        boolean hasTls,
        boolean isWebSocket,
        String host,
        int port,
        String user,
        String password,
        String path,
        String query) {

    /** Not {@link java.net.URI}, which rejects the underscores in the host names of Compose. */
    private static final Pattern FORM = Pattern.compile("(?<scheme>\\w+)://"
            + "(?:(?<user>[^:/]*)(?::(?<password>[^/]*))?@)?"
            + "(?:\\[(?<ip>[\\p{XDigit}:.]+)]|(?<host>[\\w.-]+))(?::(?<port>\\d{1,5}))?"
            + "(?:/(?<path>[^?@]*))?(?:\\?(?<query>[^@]*))?");

    private static final int MAX_PORT = 0xffff;

    private enum Transport {
        TCP(1883),
        TLS(8883),
        WS(80),
        WSS(443);

        final int port;

        Transport(int port) {
            this.port = port;
        }
    }

    /** @throws InvalidComponentException if it cannot be read; the message contains no part of it */
    static ServerUrl parse(String text) {
        Matcher url = FORM.matcher(text.strip());
        if (!url.matches()) {
            throw invalid();
        }
        Transport transport = switch (part(url, "scheme").toLowerCase(Locale.ROOT)) {
            case "tcp", "mqtt" -> Transport.TCP;
            case "ssl", "tls", "tcps", "mqtts" -> Transport.TLS;
            case "ws" -> Transport.WS;
            case "wss" -> Transport.WSS;
            default -> throw invalid();
        };
        int port = part(url, "port").isEmpty() ? transport.port : Integer.parseInt(part(url, "port"));
        if (port < 1 || port > MAX_PORT) {
            throw invalid();
        }
        return new ServerUrl(
                transport == Transport.TLS || transport == Transport.WSS,
                transport == Transport.WS || transport == Transport.WSS,
                part(url, "host") + part(url, "ip"),
                port,
                decoded(part(url, "user")),
                decoded(part(url, "password")),
                part(url, "path"),
                part(url, "query"));
    }

    private static String part(Matcher url, String name) {
        return Objects.requireNonNullElse(url.group(name), "");
    }

    private static String decoded(String part) {
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
    }

    private static InvalidComponentException invalid() {
        return new InvalidComponentException("metadata field 'url' is not an address (expected:"
                + " tcp://user:password@host:1883, or ssl://, ws:// or wss://, with the password percent-encoded)");
    }

    /** Without credentials. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
