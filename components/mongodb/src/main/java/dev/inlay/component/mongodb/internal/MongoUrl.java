package dev.inlay.component.mongodb.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.ConnectionString;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection string of a manifest. It was written for Dapr's Go driver, and is translated for that of Java. */
final class MongoUrl {

    private static final Logger LOG = LoggerFactory.getLogger(MongoUrl.class);

    private static final String SRV = "mongodb+srv://";
    private static final Pattern FORM = Pattern.compile(
            "(?<start>(?:mongodb://|mongodb\\+srv://)(?:[^/?@]*@)?(?<hosts>[^/?@]+))(?<path>/[^?@]*)?(?:\\?(?<options>.*))?");

    private final String text;
    private final String hosts;
    private final MongoTls tls;

    private MongoUrl(String text, String hosts, MongoTls tls) {
        this.text = text;
        this.hosts = hosts;
        this.tls = tls;
    }

    static MongoUrl of(ComponentContext context, String database) {
        ComponentMetadata metadata = context.metadata();
        String given = metadata.find("connectionString");
        if (given != null) {
            warn(context, "beside 'connectionString'", "host", "server", "username", "password", "params");
        } else if (metadata.find("username") == null || metadata.find("password") == null) {
            warn(context, "unless both 'username' and 'password' are set", "username", "password");
        }
        MongoUrl url = translate(given == null ? assemble(metadata, database) : given.strip());
        if (!url.text.startsWith(SRV)) {
            url.parse();
        }
        return url;
    }

    private static void warn(ComponentContext context, String reason, String... fields) {
        Stream.of(fields)
                .filter(field -> context.metadata().find(field) != null)
                .forEach(field ->
                        LOG.warn("State store {}: the field '{}' has no effect {}", context.name(), field, reason));
    }

    private static String assemble(ComponentMetadata metadata, String database) {
        String host = metadata.find("host");
        String server = metadata.find("server");
        if ((host == null) == (server == null)) {
            throw new InvalidComponentException(
                    host == null
                            ? "must set 'host' or 'server' fields in metadata (expected: host as localhost:27017, server"
                                    + " for a name with SRV records, or connectionString)"
                            : "'host' or 'server' fields are mutually exclusive (expected: one of them)");
        }
        String user = metadata.find("username");
        String password = metadata.find("password");
        String login = user == null || password == null ? "" : userInfo(user) + ":" + userInfo(password) + "@";
        String params = Objects.requireNonNullElse(metadata.find("params"), "");
        return (host == null ? SRV + login + server : "mongodb://" + login + host) + "/" + encode(database)
                + (params.startsWith("?") ? "" : "?") + params;
    }

    /** Dapr puts these fields into the URL as they are, so its users escape them. A text that it refuses is taken literally. */
    private static String userInfo(String text) {
        return encode(text.matches("(?:[^%@:/]|%\\p{XDigit}{2})*+") ? decode(text) : text);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid(null);
        }
    }

    private static MongoUrl translate(String url) {
        Matcher parts = FORM.matcher(url);
        if (!parts.matches()) {
            throw invalid(null);
        }
        List<String> options = new ArrayList<>();
        Map<String, String> all = new HashMap<>();
        for (String option :
                Objects.requireNonNullElse(parts.group("options"), "").split("[&;]", -1)) {
            String[] pair = option.split("=", 2);
            String name = pair[0].toLowerCase(Locale.ROOT);
            all.put(name, pair.length == 2 ? decode(pair[1]) : "");
            if (!option.isEmpty() && !name.equals("connect") && !MongoTls.OPTIONS.contains(name)) {
                options.add(option);
            }
        }
        // Given one host, Java's driver would stay with it after a failover. Go's finds the other members.
        if (!url.startsWith(SRV) && !all.containsKey("directconnection") && !all.containsKey("loadbalanced")) {
            options.add("directConnection=" + "direct".equalsIgnoreCase(all.get("connect")));
        }
        // Only Java's driver reads a plus in a password as a space.
        String start = parts.group("start");
        int end = start.indexOf("://");
        String text = start.substring(0, end)
                + start.substring(end).replace("+", "%2B")
                + Objects.requireNonNullElse(parts.group("path"), "/")
                + (options.isEmpty() ? "" : "?" + String.join("&", options));
        return new MongoUrl(text, parts.group("hosts"), MongoTls.of(all));
    }

    /** Asks DNS for a name with SRV records, so it must not be called on an event loop then. */
    ConnectionString parse() {
        try {
            return new ConnectionString(text);
        } catch (IllegalArgumentException | UnsupportedOperationException e) {
            // The driver quotes what it cannot read.
            boolean mayHaveSecret = text.contains("@") || text.matches("(?i).*(password|token).*");
            throw invalid(mayHaveSecret ? null : e.getMessage());
        }
    }

    private static InvalidComponentException invalid(@Nullable String reason) {
        return new InvalidComponentException(
                "the metadata fields give no valid connection string"
                        + (reason == null ? "" : ": " + reason)
                        + " (expected: host as localhost:27017 and params as ?replicaSet=rs0, or connectionString as"
                        + " mongodb://user:password@host:27017/?replicaSet=rs0, with @ : / ? % in the password percent-encoded)");
    }

    MongoTls tls() {
        return tls;
    }

    /** The hosts only, without credentials. */
    @Override
    public String toString() {
        return hosts;
    }
}
