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

    public Row {
        figures = Map.copyOf(figures);
    }
}
