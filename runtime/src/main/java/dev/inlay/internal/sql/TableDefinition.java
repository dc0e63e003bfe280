package dev.inlay.internal.sql;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A table that a {@link SqlFormat} creates. Its columns tell it from an application's table with the same name.
 *
 * @param name may include a schema
 */
public record TableDefinition(String name, List<String> columns) {

    /** Inlay's own statements nest parentheses only once. */
    private static final Pattern CREATE = Pattern.compile(
            "(?i)create (?:unlogged )?table (?:if not exists )?(\\S+) \\(((?:[^()]++|\\([^()]*\\))*)\\)");

    private static final Pattern COLUMN = Pattern.compile("(?i)(?:^|,)\\s*(?!primary key|unique\\b|index\\b)(\\w+)");

    /** The tables that the statements create. */
    public static List<TableDefinition> allOf(List<String> statements) {
        return statements.stream()
                .flatMap(statement -> CREATE.matcher(statement).results())
                .map(table -> new TableDefinition(table.group(1), columnsOf(table.group(2))))
                .toList();
    }

    private static List<String> columnsOf(String elements) {
        return COLUMN.matcher(elements.replaceAll("\\([^()]*\\)", ""))
                .results()
                .map(column -> column.group(1))
                .toList();
    }
}
