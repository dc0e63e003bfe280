package dev.inlay.benchmarks.table;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Draws the throughput of the usual works as bars, from the lines of a {@link Table}. */
final class Picture {

    private static final List<String> WORKS =
            List.of("invoke, 1 KiB", "save, 1 KiB, Redis", "actor call that saves, Redis", "event, 1 KiB, Redis");

    private static final Map<Contender, String> NAMES = Map.of(
            Contender.RAW, "raw client",
            Contender.EMBEDDED, "Inlay, embedded",
            Contender.DAPRD, "daprd",
            Contender.SIDECAR, "Inlay's sidecar");

    /** The cells of a line before those of the contenders; the first is empty. */
    private static final int FIRST_FIGURE = 3;

    private static final int PANEL_WIDTH = 400;
    private static final int PANEL_HEIGHT = 130;
    private static final int LONGEST_BAR = 210;

    private Picture() {}

    /** Returns an SVG document. */
    static String of(List<String> lines) {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 820 280" font-family="sans-serif" font-size="13" fill="#24292f">
                <rect width="820" height="280" fill="#fff"/>
                """);
        for (int i = 0; i < WORKS.size(); i++) {
            svg.append("<g transform=\"translate(" + (15 + i % 2 * PANEL_WIDTH) + " " + (25 + i / 2 * PANEL_HEIGHT)
                            + ")\">\n")
                    .append(panel(WORKS.get(i), lines))
                    .append("</g>\n");
        }
        return svg.append("</svg>\n").toString();
    }

    private static String panel(String work, List<String> lines) {
        String line = lines.stream()
                .filter(candidate -> candidate.startsWith("| " + work + " | " + Row.RATE + " |"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the table has no row '" + work + "'"));
        List<String> figures = Stream.of(line.split("\\|"))
                .skip(FIRST_FIGURE)
                .limit(NAMES.size())
                .map(String::strip)
                .toList();
        double highest = figures.stream().mapToDouble(Picture::number).max().orElseThrow();
        StringBuilder panel = new StringBuilder("<text font-weight=\"bold\">" + work + ": per second</text>\n");
        int y = 12;
        for (Contender contender : Table.USUAL) {
            String figure = figures.get(Table.USUAL.indexOf(contender));
            long width = Math.round(LONGEST_BAR * number(figure) / highest);
            boolean isInlay = contender == Contender.EMBEDDED || contender == Contender.SIDECAR;
            panel.append(String.format(
                    Locale.ROOT,
                    "<text y=\"%d\">%s</text><rect x=\"115\" y=\"%d\" width=\"%d\" height=\"17\" fill=\"%s\"/><text x=\"%d\" y=\"%d\">%s</text>\n",
                    y + 13,
                    NAMES.get(contender),
                    y,
                    width,
                    isInlay ? "#1f6feb" : "#afb8c1",
                    121 + width,
                    y + 13,
                    figure));
            y += 23;
        }
        return panel.toString();
    }

    private static double number(String figure) {
        return Double.parseDouble(figure.replace(",", ""));
    }
}
