package dev.inlay.internal.component;

import dev.inlay.component.InvalidComponentException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the settings of the drivers for JDBC and R2DBC to a connection string of libpq. What only tunes a driver is left out; what
 * protects the connection is kept or refused. A JDBC URL that needs classes of the application keeps all its settings, since those
 * classes may read any.
 */
public final class PostgresUrl {

    public static final String JDBC = "jdbc:postgresql:";

    /** The URL of a driver that wraps PostgreSQL's, as {@code jdbc:aws-wrapper:postgresql://}. Testcontainers' has no address. */
    private static final Pattern WRAPPER = Pattern.compile("jdbc:(?!tc:)[\\w-]+:postgresql:(?=//)");

    /** The prefix of parameters that the components pass to the JDBC driver. */
    private static final String OF_THE_DRIVER = "jdbc.";

    /** The names in libpq, by those of both drivers. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("user", "user"),
            Map.entry("password", "password"),
            Map.entry("database", "dbname"),
            Map.entry("options", "options"),
            Map.entry("schema", "search_path"),
            Map.entry("currentSchema", "search_path"),
            Map.entry("ApplicationName", "application_name"),
            Map.entry("applicationName", "application_name"),
            Map.entry("sslmode", "sslmode"),
            Map.entry("sslMode", "sslmode"),
            Map.entry("sslrootcert", "sslrootcert"),
            Map.entry("sslRootCert", "sslrootcert"),
            Map.entry("sslcert", "sslcert"),
            Map.entry("sslCert", "sslcert"),
            Map.entry("sslkey", "sslkey"),
            Map.entry("sslKey", "sslkey"),
            Map.entry("sslpassword", "sslpassword"),
            Map.entry("sslPassword", "sslpassword"),
            Map.entry("channelBinding", "channel_binding"),
            Map.entry("gssEncMode", "gssencmode"),
            Map.entry("requireAuth", "require_auth"));

    /** These name classes for the JDBC driver. */
    private static final List<String> CLASSES = List.of(
            "socketFactory",
            "sslfactory",
            "sslhostnameverifier",
            "sslpasswordcallback",
            "authenticationPluginClassName");

    /** These name classes for the R2DBC driver, or another way to the server. */
    private static final List<String> REFUSED =
            List.of("socket", "sslHostnameVerifier", "sslContextBuilderCustomizer", "service");

    private PostgresUrl() {}

    public static boolean isOfWrapper(String jdbcUrl) {
        return WRAPPER.matcher(jdbcUrl).lookingAt();
    }

    /** @param defaults for what the URL does not have */
    public static String ofJdbc(String url, Map<String, String> defaults) {
        Matcher wrapper = WRAPPER.matcher(url);
        String scheme = wrapper.lookingAt() ? wrapper.group() : JDBC;
        String[] parts = url.substring(scheme.length()).split("\\?", 2);
        Map<String, String> settings = new HashMap<>(defaults);
        for (String parameter : parts.length < 2 ? new String[0] : parts[1].split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            settings.put(pair[0], pair.length < 2 ? "true" : decode(pair[1]));
        }
        // As the driver reads it.
        settings.replace("ssl", "", "true");
        boolean hasHost = parts[0].startsWith("//");
        String[] address = (hasHost ? parts[0].substring(2) : "localhost/" + parts[0].replace("/", "")).split("/", 2);
        put(settings, "database", address.length < 2 ? null : decode(address[1]));
        if (settings.getOrDefault("sslmode", "verify-full").equals("verify-full")
                && settings.remove("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory")) {
            settings.putIfAbsent("sslrootcert", "system");
        }
        Map<String, String> ofDriver = new HashMap<>();
        if (!scheme.equals(JDBC) || CLASSES.stream().anyMatch(settings::containsKey)) {
            ofDriver.putAll(settings);
            ofDriver.keySet().removeAll(NAMES.keySet());
            ofDriver.put("scheme", scheme);
            if (settings.containsKey("sslpasswordcallback")) {
                ofDriver.putIfAbsent("sslfactory", "org.postgresql.ssl.LibPQFactory");
            }
        }
        // A socket factory may need no host.
        return of(address[0].isEmpty() ? "localhost" : address[0], settings, ofDriver);
    }

    /** The settings that {@link #of(String, Map)} reads. */
    public static List<String> settingNames() {
        return Stream.concat(NAMES.keySet().stream(), REFUSED.stream()).toList();
    }

    /** @param settings by their names in either driver */
    public static String of(String hosts, Map<String, String> settings) {
        return of(hosts, settings, Map.of());
    }

    private static String of(String hosts, Map<String, String> settings, Map<String, String> ofDriver) {
        for (String name : REFUSED) {
            if (settings.containsKey(name)) {
                throw new InvalidComponentException(
                        "the connection to PostgreSQL has the setting '" + name
                                + "', which the component cannot use (expected: the metadata field 'connectionString' without it)");
            }
        }
        Map<String, String> translated = new TreeMap<>();
        NAMES.forEach((name, inLibpq) -> put(translated, inLibpq, settings.get(name)));
        ofDriver.forEach((name, value) -> put(translated, OF_THE_DRIVER + name, value));
        if (Boolean.parseBoolean(settings.get("ssl"))) {
            // Unlike libpq, both drivers then verify the server.
            translated.putIfAbsent("sslmode", "verify-full");
        }
        return translated.entrySet().stream()
                .map(each -> each.getKey() + "="
                        + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8)
                                .replace("+", "%20"))
                .collect(Collectors.joining("&", "postgres://" + hosts + "/?", ""));
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException quotesTheValue) {
            throw new InvalidComponentException("the JDBC URL cannot be read (expected: %25 for each % in it)");
        }
    }

    public static void put(Map<String, String> settings, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            settings.put(name, value);
        }
    }
}
