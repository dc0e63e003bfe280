package com.example.copies;

import static com.example.runs.Instance.LIMIT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The rows of all tables of a database at one moment. */
record Dump(Map<String, List<Map<String, Object>>> tables) {

    static Dump of(DataSource database) {
        JdbcTemplate jdbc = new JdbcTemplate(database);
        String schema = isPostgres(jdbc) ? "current_schema()" : "database()";
        Map<String, List<Map<String, Object>>> tables = new TreeMap<>();
        transaction(database, TransactionDefinition.ISOLATION_REPEATABLE_READ)
                .executeWithoutResult(status -> jdbc.queryForList(
                                "select table_name from information_schema.tables where table_schema = " + schema,
                                String.class)
                        .forEach(table -> tables.put(table, jdbc.queryForList("select * from " + table))));
        return new Dump(tables);
    }

    Dump only(Predicate<String> table) {
        Map<String, List<Map<String, Object>>> some = new TreeMap<>(tables);
        some.keySet().removeIf(table.negate());
        return new Dump(some);
    }

    /** Replaces the rows of a database with the same tables, in one transaction with further statements. */
    void restoreInto(DataSource database, String... statements) {
        JdbcTemplate jdbc = new JdbcTemplate(database);
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(PessimisticLockingFailureException.class)
                .untilAsserted(() -> transaction(database, TransactionDefinition.ISOLATION_READ_COMMITTED)
                        .executeWithoutResult(status -> {
                            tables.forEach((table, rows) -> replace(jdbc, table, rows));
                            List.of(statements).forEach(jdbc::execute);
                        }));
    }

    private static void replace(JdbcTemplate jdbc, String table, List<Map<String, Object>> rows) {
        boolean isPostgres = isPostgres(jdbc);
        jdbc.update("delete from " + table);
        for (Map<String, Object> row : rows) {
            // MySQL's driver may send a text as bytes, which a JSON column refuses.
            String values = row.values().stream()
                    .map(value -> !isPostgres && value instanceof String ? "convert(? using utf8mb4)" : "?")
                    .collect(Collectors.joining(", ", " values (", ")"));
            jdbc.update(
                    "insert into " + table + (isPostgres ? " overriding system value" : "") + values,
                    row.values().toArray());
        }
    }

    private static boolean isPostgres(JdbcTemplate jdbc) {
        ConnectionCallback<String> url = connection -> connection.getMetaData().getURL();
        return Objects.requireNonNull(jdbc.execute(url)).startsWith("jdbc:postgresql");
    }

    private static TransactionTemplate transaction(DataSource database, int isolation) {
        TransactionTemplate template = new TransactionTemplate(new DataSourceTransactionManager(database));
        template.setIsolationLevel(isolation);
        return template;
    }
}
