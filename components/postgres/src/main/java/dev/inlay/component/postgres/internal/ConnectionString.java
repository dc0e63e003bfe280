package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.PostgresUrl;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads connection strings in both forms of libpq and of Dapr's driver: {@code postgres://user:password@host:5432/database?…} and
 * {@code host=… password='with space'}, and JDBC URLs. Messages contain no part of the string, since it holds a password.
 */
final class ConnectionString {

    private static final Pattern URL = Pattern.compile(
            "postgres(?:ql)?://(?:(?<login>[^/?]*)@)?(?<hosts>[^@/?]*)(?:/(?<database>[^@?]*))?(?:\\?(?<options>.*))?");
    private static final Pattern HOST = Pattern.compile("\\[?(?<host>[^]:]*|[^]]*:[^]]*(?=]))]?(?::(?<port>\\d*))?");
    private static final Pattern PAIR = Pattern.compile(
            "(?<name>[\\w.]+)\\s*=\\s*(?:'(?<quoted>(?:[^'\\\\]|\\\\.)*)'|(?<plain>(?!')(?:[^\\s\\\\]|\\\\.)*))(?:\\s+|$)");

    /** Libraries for URLs write the spaces of {@code options} as a plus. A plus in a value, as in {@code GMT+3}, stays. */
    private static final Pattern PLUS_AS_SPACE = Pattern.compile("(?<=^-c|\\+-c)\\+|\\+(?=-c|--)");

    private ConnectionString() {}

    /**
     * The settings by their names in libpq, as {@code host} and {@code dbname}. Several hosts and ports are separated by commas.
     *
     * @throws InvalidComponentException if the string has neither form
     */
    static Map<String, String> parse(String text) {
        String stripped = text.strip();
        if (stripped.startsWith(PostgresUrl.JDBC) || PostgresUrl.isOfWrapper(stripped)) {
            return parse(PostgresUrl.ofJdbc(stripped, Map.of()));
        }
        Matcher url = URL.matcher(stripped);
        return url.matches() ? ofUrl(url) : ofPairs(stripped);
    }

    private static Map<String, String> ofUrl(Matcher url) {
        Map<String, String> settings = new TreeMap<>();
        String login = url.group("login");
        if (login != null) {
            int colon = login.indexOf(':');
            put(settings, "user", colon < 0 ? login : login.substring(0, colon));
            put(settings, "password", colon < 0 ? "" : login.substring(colon + 1));
        }
        List<String> hosts = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (String address : url.group("hosts").split(",", -1)) {
            Matcher host = HOST.matcher(address);
            if (!host.matches()) {
                throw invalid();
            }
            String port = host.group("port");
            hosts.add(host.group("host"));
            ports.add(port == null ? "" : port);
        }
        put(settings, "host", String.join(",", hosts));
        put(settings, "port", String.join(",", ports));
        put(settings, "dbname", url.group("database"));
        String options = url.group("options");
        for (String option : options == null || options.isEmpty() ? new String[0] : options.split("&")) {
            int equals = option.indexOf('=');
            if (equals < 1) {
                throw invalid();
            }
            String name = option.substring(0, equals);
            String value = option.substring(equals + 1);
            put(
                    settings,
                    name,
                    name.equals("options") ? PLUS_AS_SPACE.matcher(value).replaceAll("%20") : value);
        }
        return settings;
    }

    private static void put(Map<String, String> settings, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            try {
                // A plus is a plus here, and not a space as in forms.
                settings.put(canonical(name), URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
            } catch (IllegalArgumentException quotesTheValue) {
                throw invalid();
            }
        }
    }

    private static Map<String, String> ofPairs(String text) {
        Map<String, String> settings = new TreeMap<>();
        Matcher pair = PAIR.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!pair.find() || pair.start() != end) {
                throw invalid();
            }
            String quoted = pair.group("quoted");
            String value = quoted == null ? pair.group("plain") : quoted;
            settings.put(canonical(pair.group("name")), value.replaceAll("\\\\(.)", "$1"));
            end = pair.end();
        }
        return settings;
    }

    private static String canonical(String name) {
        return name.equals("database") ? "dbname" : name;
    }

    private static InvalidComponentException invalid() {
        return new InvalidComponentException("metadata field 'connectionString' cannot be read (expected:"
                + " postgres://<user>:<password>@<host>:5432/<database>, with special characters in the password as %40 for"
                + " @, or host=<host> port=5432 user=<user> password=<password> dbname=<database>, or a JDBC URL)");
    }
}
