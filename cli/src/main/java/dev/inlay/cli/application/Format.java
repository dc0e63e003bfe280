package dev.inlay.cli.application;

import dev.inlay.cli.terminal.OutputFormat;
import dev.inlay.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/** The output formats with Dapr's names, of which one is a keyword. */
public enum Format {
    SHORT,
    WIDE,
    JSON,
    YAML;

    public boolean isTable() {
        return this == SHORT || this == WIDE;
    }

    /** @param columns of a table: their names, and their keys in the objects */
    public void print(Terminal terminal, Map<String, String> columns, List<Map<String, Object>> objects) {
        if (isTable()) {
            OutputFormat.table.print(
                    terminal,
                    List.copyOf(columns.keySet()),
                    objects.stream().map(object -> Cells.row(object, columns)).toList());
        } else {
            (this == YAML ? OutputFormat.yaml : OutputFormat.json).printObjects(terminal, objects);
        }
    }
}
