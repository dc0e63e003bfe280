package dev.inlay.component.mysql.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.component.InvalidComponentException;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A connection string of the Go driver, which Dapr uses: {@code user:password@tcp(host:port)/database?name=value}. Messages quote nothing
 * that could be a part of the password.
 *
 * @param database empty if there is none
 */
record Dsn(String user, String password, String host, int port, String database, Map<String, String> parameters) {

    private static final int DEFAULT_PORT = 3306;
    private static final Pattern SERVER = Pattern.compile("(?<network>\\w+)?(?:\\((?<address>.*)\\))?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[(?<ipv6>[\\p{XDigit}:.]+)]|(?<name>[\\w.-]*))(?::(?<port>\\d{1,5}))?");

    /** @throws InvalidComponentException if it has another form */
    static Dsn parse(String text) {
        // The password is not escaped, so the last slash and the last @ before it count.
        int slash = text.lastIndexOf('/');
        if (slash < 0) {
            throw malformed("has no slash after the address");
        }
        int at = text.lastIndexOf('@', slash);
        Matcher address = address(text.substring(at + 1, slash));
        String[] login = text.substring(0, Math.max(at, 0)).split(":", 2);
        String[] rest = text.substring(slash + 1).strip().split("\\?", 2);
        String host = Objects.requireNonNullElse(address.group("ipv6"), address.group("name"));
        int port = address.group("port") == null ? DEFAULT_PORT : Integer.parseInt(address.group("port"));
        if (port < 1 || port > 0xffff) {
            throw malformed("has an invalid port");
        }
        return new Dsn(
                login[0],
                login.length > 1 ? login[1] : "",
                host.isEmpty() ? "127.0.0.1" : host,
                port,
                rest[0],
                parameters(rest.length > 1 ? rest[1] : ""));
    }

    /** Resolves no name, because that would block. */
    boolean isLoopback() {
        return host.matches("(?i)localhost|127(\\.\\d+){3}|::1");
    }

    private static Matcher address(String text) {
        Matcher server = SERVER.matcher(text);
        if (!server.matches()) {
            throw malformed("has another form");
        }
        if (!Objects.requireNonNullElse(server.group("network"), "tcp").matches("tcp[46]?")) {
            throw malformed("names another network than tcp");
        }
        Matcher address = ADDRESS.matcher(Objects.requireNonNullElse(server.group("address"), ""));
        if (!address.matches()) {
            throw malformed("has an invalid address");
        }
        return address;
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String each : query.split("&", -1)) {
            String[] parts = each.split("=", 2);
            if (each.isEmpty()) {
                continue;
            }
            if (parts.length < 2 || !parts[0].matches("[\\w.]+")) {
                throw malformed("has a parameter that is not name=value");
            }
            try {
                parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            } catch (IllegalArgumentException e) {
                throw malformed("has an invalid escape in the parameter '" + parts[0] + "'");
            }
        }
        return parameters;
    }

    private static InvalidComponentException malformed(String fault) {
        return new InvalidComponentException("metadata field 'connectionString' " + fault
                + " (expected: <user>:<password>@tcp(<host>:3306)/?<name>=<value>&…)");
    }

    /** As {@code host:port}. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
