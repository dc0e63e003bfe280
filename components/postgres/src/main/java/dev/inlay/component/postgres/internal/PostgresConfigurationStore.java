package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.configuration.ConfigurationItems;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.support.ErrorMessages;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Configuration in a table with the columns {@code key}, {@code value}, {@code version} and {@code metadata}. As in Dapr, a key can have
 * several rows: that with the greatest version counts, and a version that is no whole number counts as -1. Where Dapr takes any
 * of several rows, this store compares the texts, so that each read has the same result.
 */
final class PostgresConfigurationStore implements ConfigurationStore {

    private static final String SELECT = """
            select distinct on (key) key::text, coalesce(value::text, ''), coalesce(version::text, ''),
              (select array_agg(array[entry.key, coalesce(entry.value, '')])
               from json_each_text(case json_typeof(metadata::json) when 'object' then metadata::json end) entry)
            from %s item %s
            order by key, case when version::text ~ '^[-+]?[0-9]{1,18}$' then version::text::bigint else -1 end desc,
              version::text desc, value::text""";

    private static final Set<String> LOGIN_REFUSED = Set.of("28000", "28P01");

    private final Server server;
    private final Database database;
    private final String table;
    private final Notifications notifications;

    /** @param table quoted */
    PostgresConfigurationStore(Server server, String table, Notifications notifications) {
        this.server = server;
        this.database = server.database(Map.of());
        this.table = table;
        this.notifications = notifications;
    }

    @Override
    public Mono<Void> init() {
        server.start();
        return get(Set.of(""), Map.of()).then().onErrorMap(DatabaseException.class, this::explain);
    }

    /** A missing table is not permanent: the application's migrations may be about to create it. */
    private Throwable explain(DatabaseException error) {
        if (LOGIN_REFUSED.stream().anyMatch(error::has)) {
            return new InvalidComponentException(ErrorMessages.of(error));
        }
        String columns = "(key text not null, value text not null, version text not null, metadata json)";
        return error.has(DatabaseException.NO_TABLE) || error.has(DatabaseException.NO_COLUMN)
                ? error.withAdvice("cure: create table " + table + " " + columns)
                : error;
    }

    @Override
    public Mono<Map<String, ConfigurationItem>> get(Set<String> keys, Map<String, String> metadata) {
        // In a transaction, so that the limit of the items ends the reading.
        return database.transaction(keys.stream().mapToLong(String::length).sum(), session -> {
            ConfigurationItems items = new ConfigurationItems();
            ToLongFunction<Row> collect = row -> {
                Map.Entry<String, ConfigurationItem> item = item(row);
                items.put(item.getKey(), item.getValue());
                return item.getValue().value().length();
            };
            if (keys.isEmpty()) {
                session.scan(SELECT.formatted(table, ""), collect);
            } else {
                session.scan(
                        SELECT.formatted(table, "where key = any(?)"), collect, (Object) keys.toArray(String[]::new));
            }
            return items.asMap();
        });
    }

    private static Map.Entry<String, ConfigurationItem> item(Row row) {
        Map<String, String> metadata = new HashMap<>();
        for (String[] entry : Objects.requireNonNullElse(row.get(3, String[][].class), new String[0][])) {
            metadata.put(entry[0], entry[1]);
        }
        return Map.entry(text(row, 0), new ConfigurationItem(text(row, 1), text(row, 2), metadata));
    }

    private static String text(Row row, int column) {
        return Objects.requireNonNullElse(row.get(column, String.class), "");
    }

    @Override
    public Flux<Set<String>> watch(Set<String> keys, Map<String, String> metadata) {
        return notifications.changes(metadata);
    }

    @Override
    public Mono<Void> ping() {
        return server.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(notifications::close).then(server.close());
    }
}
