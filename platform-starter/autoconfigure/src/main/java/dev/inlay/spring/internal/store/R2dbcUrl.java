package dev.inlay.spring.internal.store;

import dev.inlay.internal.component.PostgresUrl;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Translates the options of R2DBC to a connection string of libpq. Its callers need no type of R2DBC, which is optional. */
final class R2dbcUrl {
    private R2dbcUrl() {}

    /** Null for another database. */
    static @Nullable String ofOptions(@Nullable Object options) {
        return options == null ? null : connectionString((ConnectionFactoryOptions) options);
    }

    /** As in Spring Boot, the URL overrides the defaults, and the properties override the URL. Null for another database. */
    static @Nullable String ofProperties(String url, Map<String, String> defaults, Map<String, String> properties) {
        ConnectionFactoryOptions.Builder builder = ConnectionFactoryOptions.builder();
        defaults.forEach((name, value) -> builder.option(Option.valueOf(name), value));
        builder.from(ConnectionFactoryOptions.parse(url));
        properties.forEach((name, value) -> builder.option(Option.valueOf(name), value));
        return connectionString(builder.build());
    }

    private static @Nullable String connectionString(ConnectionFactoryOptions options) {
        Map<String, String> settings = new HashMap<>();
        for (List<String> names :
                List.of(PostgresUrl.settingNames(), List.of("driver", "protocol", "host", "port", "ssl"))) {
            for (String name : names) {
                Object value = options.getValue(Option.valueOf(name));
                PostgresUrl.put(settings, name, value == null ? null : text(value));
            }
        }
        if (!(settings.get("driver") + ":" + settings.get("protocol")).contains("postgres")) {
            return null;
        }
        settings.computeIfPresent(
                "sslMode", (name, mode) -> mode.toLowerCase(Locale.ROOT).replace('_', '-'));
        // This driver separates them by semicolons.
        settings.computeIfPresent(
                "options", (name, all) -> "-c " + all.replace(" ", "\\ ").replace(";", " -c "));
        String port = settings.get("port");
        return PostgresUrl.of(settings.getOrDefault("host", "localhost") + (port == null ? "" : ":" + port), settings);
    }

    /** An option of R2DBC as a URL has it. */
    private static String text(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .collect(Collectors.joining(";"));
        }
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }
}
