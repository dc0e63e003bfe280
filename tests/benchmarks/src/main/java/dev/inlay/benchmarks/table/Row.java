package dev.inlay.benchmarks.table;

import java.util.Map;

/**
 * A row of the table.
 *
 * @param work what was done; empty for the same as in the row above
 * @param unit the unit of the figures. More is better if it is {@link #RATE}, otherwise less.
 * @param figures the results of the contenders that took part
 */
public record Row(String work, String unit, Map<Contender, Figure> figures) {

    /** The unit of throughput. */
    public static final String RATE = "per s";

    /** What the table has in place of a figure or a unit. */
    static final String NOT_MEASURED = "**failed**";

    public Row {
        figures = Map.copyOf(figures);
    }

    /** The row of a benchmark that has failed as a whole, as when its server did not start. */
    public static Row failed(String benchmark) {
        return new Row(benchmark, NOT_MEASURED, Map.of());
    }

    /** Whether the benchmark or one of the contenders has failed. */
    public boolean hasFailed() {
        return unit.equals(NOT_MEASURED) || figures.values().stream().anyMatch(Figure::hasFailed);
    }
}
