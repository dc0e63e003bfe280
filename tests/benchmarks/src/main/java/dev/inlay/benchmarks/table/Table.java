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

/**
 * Formats rows as Markdown.
 *
 * @param withPredecessor whether the columns of an earlier build follow the usual ones
 */
public record Table(boolean withPredecessor) {

    /** The contenders of the usual columns, in their order. */
    static final List<Contender> USUAL = List.of(Contender.RAW, Contender.EMBEDDED, Contender.DAPRD, Contender.SIDECAR);

    private static final List<Contender> PREDECESSORS = List.of(Contender.EMBEDDED_BEFORE, Contender.SIDECAR_BEFORE);

    /** Returns the first two lines. */
    public String header() {
        String names =
                "| work | unit | raw | embedded | daprd | sidecar | embedded ÷ raw | sidecar ÷ daprd | warm-up, s |";
        String alignment = "|---|---|--:|--:|--:|--:|---|---|---|";
        return withPredecessor
                ? names
                        + " embedded-before | sidecar-before | embedded ÷ before | sidecar ÷ before | warm-up before, s |\n"
                        + alignment + "--:|--:|---|---|---|"
                : names + "\n" + alignment;
    }

    /** Returns the line of a row. A ratio is bold where Inlay loses. A warm-up that did not finish has a {@code >} before it. */
    public String line(Row row) {
        List<String> cells = new ArrayList<>(List.of(row.work(), row.unit()));
        USUAL.forEach(contender -> cells.add(value(row.figures().get(contender))));
        cells.add(ratio(row, Contender.EMBEDDED, Contender.RAW));
        cells.add(ratio(row, Contender.SIDECAR, Contender.DAPRD));
        cells.add(warmUps(row, USUAL));
        if (withPredecessor) {
            PREDECESSORS.forEach(before -> cells.add(value(row.figures().get(before))));
            PREDECESSORS.forEach(before -> cells.add(ratio(row, before.current(), before)));
            cells.add(warmUps(row, PREDECESSORS));
        }
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String warmUps(Row row, List<Contender> contenders) {
        return contenders.stream()
                .flatMap(contender -> Stream.ofNullable(row.figures().get(contender)))
                .flatMap(figure -> Stream.ofNullable(figure.warmUp()))
                .map(warmUp ->
                        (warmUp.isFinished() ? "" : ">") + warmUp.length().toSeconds())
                .collect(Collectors.joining(", "));
    }

    private static String value(@Nullable Figure figure) {
        if (figure == null) {
            return "";
        }
        if (figure.hasFailed()) {
            return Row.NOT_MEASURED;
        }
        Double smaller = figure.atTenthOfSize();
        return (smaller == null ? "" : number(smaller) + " → ") + number(figure.median());
    }

    private static String ratio(Row row, Contender inlay, Contender baseline) {
        Figure dividend = row.figures().get(inlay);
        Figure divisor = row.figures().get(baseline);
        if (dividend == null
                || divisor == null
                || dividend.hasFailed()
                || divisor.hasFailed()
                || divisor.median() <= 0) {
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
