package dev.inlay.benchmarks.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats rows as Markdown. */
public final class Table {

    /** The first two lines. */
    public static final String HEADER = """
            | work | unit | raw | embedded | daprd | sidecar | embedded ÷ raw | sidecar ÷ daprd | warm-up, s |
            |---|---|--:|--:|--:|--:|---|---|---|""";

    private Table() {}

    /** Returns the line of a row. A ratio is bold where Inlay loses. */
    public static String line(Row row) {
        List<String> cells = new ArrayList<>(List.of(row.work(), row.unit()));
        for (Contender contender : Contender.values()) {
            cells.add(value(row.figures().get(contender)));
        }
        cells.add(ratio(row, Contender.EMBEDDED, Contender.RAW));
        cells.add(ratio(row, Contender.SIDECAR, Contender.DAPRD));
        cells.add(Stream.of(Contender.values())
                .flatMap(contender -> Stream.ofNullable(row.figures().get(contender)))
                .flatMap(figure -> Stream.ofNullable(figure.warmUp()))
                .map(warmUp -> Long.toString(warmUp.toSeconds()))
                .collect(Collectors.joining(", ")));
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String value(@Nullable Figure figure) {
        if (figure == null) {
            return "";
        }
        Double smaller = figure.atTenthOfSize();
        return (smaller == null ? "" : number(smaller) + " → ") + number(figure.median());
    }

    private static String ratio(Row row, Contender inlay, Contender baseline) {
        Figure dividend = row.figures().get(inlay);
        Figure divisor = row.figures().get(baseline);
        if (dividend == null || divisor == null || divisor.median() <= 0) {
            return "";
        }
        Figure ratios = dividend.dividedBy(divisor);
        double median = Math.round(100 * ratios.median()) / 100.0;
        boolean loses = row.unit().equals(Row.RATE) ? median < 1 : median > 1;
        String text = String.format(Locale.ROOT, loses ? "**%.2f**" : "%.2f", median);
        return ratios.rounds().size() == 1
                ? text
                : String.format(
                        Locale.ROOT,
                        "%s (%.2f–%.2f)",
                        text,
                        Collections.min(ratios.rounds()),
                        Collections.max(ratios.rounds()));
    }

    /** More than three digits would be noise. */
    private static String number(double value) {
        double rounded = BigDecimal.valueOf(value).round(new MathContext(3)).doubleValue();
        return String.format(Locale.ROOT, Math.abs(value) < 10 ? "%.1f" : "%,.0f", rounded);
    }
}
