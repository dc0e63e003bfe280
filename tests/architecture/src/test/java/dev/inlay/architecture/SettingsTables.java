package dev.inlay.architecture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the settings of component types so that a group of settings that several types share is explained once. */
final class SettingsTables {

    /** A smaller group is easier to read again than to look up. */
    private static final int SMALLEST_GROUP = 4;

    /** A setting, and the row of a table that explains the setting. */
    record Row(String name, String text) {}

    private SettingsTables() {}

    /** The text for each type. */
    static Map<String, String> of(NavigableMap<String, List<Row>> rowsOfTypes) {
        Map<String, List<Row>> tables = new LinkedHashMap<>();
        Map<String, String> texts = new TreeMap<>();
        // In this order, a state store or a broker explains a shared group, not the binding, which fewer people use.
        rowsOfTypes.descendingMap().forEach((type, rows) -> {
            List<Row> own = new ArrayList<>(rows);
            StringBuilder links = new StringBuilder();
            for (var home = homeOf(own, tables); home.isPresent(); home = homeOf(own, tables)) {
                List<Row> group = shared(own, tables.get(home.get()));
                own.removeAll(group);
                links.append("\nThese settings are the same as in %s: %s.\n".formatted(link(home.get()), names(group)));
            }
            tables.put(type, own);
            texts.put(type, rows.isEmpty() ? "\nNo settings.\n" : table(own) + links);
        });
        return texts;
    }

    static String link(String type) {
        return "[`%s`](#%s)".formatted(type, type.replace(".", ""));
    }

    /** The type whose table has the most of these rows. */
    private static Optional<String> homeOf(List<Row> rows, Map<String, List<Row>> tables) {
        return tables.keySet().stream()
                .filter(type -> shared(rows, tables.get(type)).size() >= SMALLEST_GROUP)
                .max(Comparator.comparingInt(
                        type -> shared(rows, tables.get(type)).size()));
    }

    private static List<Row> shared(List<Row> rows, List<Row> others) {
        return rows.stream().filter(others::contains).toList();
    }

    private static String names(List<Row> rows) {
        return rows.stream().map(row -> "`" + row.name() + "`").collect(Collectors.joining(", "));
    }

    private static String table(List<Row> rows) {
        return rows.isEmpty()
                ? ""
                : "\n| name | value | default | meaning |\n|---|---|---|---|\n"
                        + rows.stream().map(Row::text).collect(Collectors.joining());
    }
}
