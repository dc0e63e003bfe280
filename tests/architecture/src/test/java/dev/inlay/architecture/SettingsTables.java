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
    record Row(String name, String text) {

        boolean hasNoEffect() {
            return text.endsWith("|  | No effect. |\n");
        }
    }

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
                links.append(reference(home.get(), tables.get(home.get()), group));
            }
            tables.put(type, own);
            texts.put(type, rows.isEmpty() ? "\nNo settings.\n" : table(own) + links);
        });
        return texts;
    }

    static String link(String type) {
        return "[`%s`](#%s)".formatted(type, type.replace(".", ""));
    }

    /** Names the shared settings, or the other ones if those are fewer. */
    private static String reference(String home, List<Row> ofHome, List<Row> group) {
        List<Row> others = ofHome.stream().filter(row -> !group.contains(row)).toList();
        if (others.size() >= group.size()) {
            return "\nThese settings are the same as in %s: %s.\n".formatted(link(home), names(group));
        }
        return "\nThe settings that are explained under %s apply here, too%s.\n"
                .formatted(link(home), others.isEmpty() ? "" : ", except for " + names(others));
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

    private static String table(List<Row> all) {
        List<Row> ineffective = all.stream().filter(Row::hasNoEffect).toList();
        if (ineffective.size() < SMALLEST_GROUP) {
            return rows(all);
        }
        return rows(all.stream().filter(row -> !row.hasNoEffect()).toList())
                + "\nThese settings have no effect: %s.\n".formatted(names(ineffective));
    }

    private static String rows(List<Row> rows) {
        return rows.isEmpty()
                ? ""
                : "\n| name | value | default | meaning |\n|---|---|---|---|\n"
                        + rows.stream().map(Row::text).collect(Collectors.joining());
    }
}
