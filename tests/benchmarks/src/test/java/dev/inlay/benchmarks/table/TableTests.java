package dev.inlay.benchmarks.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableTests {

    private static final Path DOCS = Path.of("../../docs");

    @Test
    void ratiosAreTakenRoundByRoundAndLossesAreBold() {
        Map<Contender, Figure> figures = Map.of(
                Contender.RAW,
                new Figure(List.of(1000.0, 2000.0, 40_000.0), null, new Figure.WarmUp(Duration.ofSeconds(7), true)),
                Contender.EMBEDDED,
                new Figure(List.of(900.0, 1000.0, 32_049.0), null, new Figure.WarmUp(Duration.ofSeconds(9), true)),
                Contender.DAPRD,
                Figure.growth(1.25, 10),
                Contender.SIDECAR,
                Figure.growth(2, 12));

        assertThat(new Table(false).line(new Row("work", Row.RATE, figures)))
                .isEqualTo(
                        "| work | per s | 2,000 | 1,000 | 1.3 → 10 | 2.0 → 12 | **0.80** (0.50–0.90) | 1.20 | 7, 9 |");
        assertThat(new Table(false).line(new Row("work", "ms", figures))).contains("| 0.80 (0.50–0.90) | **1.20** |");
    }

    @Test
    void aPredecessorHasColumnsAfterTheUsualOnes() {
        Table table = new Table(true);
        Row row = new Row(
                "work",
                Row.RATE,
                Map.of(
                        Contender.EMBEDDED, Figure.of(List.of(300.0)),
                        Contender.EMBEDDED_BEFORE, Figure.of(List.of(100.0)),
                        Contender.SIDECAR, Figure.of(List.of(40.0)),
                        Contender.SIDECAR_BEFORE, Figure.of(List.of(50.0))));

        assertThat(table.line(row)).isEqualTo(new Table(false).line(row) + " 100 | 50 | 3.00 | **0.80** |  |");
        assertThat(table.header().lines()).allSatisfy(line -> assertThat(line.split("\\|", -1))
                .hasSameSizeAs(table.line(row).split("\\|", -1)));
    }

    @Test
    void thePictureShowsTheTableOfTheDocs() throws IOException {
        String picture = Picture.of(Files.readAllLines(DOCS.resolve("performance.md")));
        if (Boolean.getBoolean("inlay.rewrite")) {
            Files.writeString(DOCS.resolve("performance.svg"), picture);
        }

        assertThat(Files.readString(DOCS.resolve("performance.svg")))
                .as("docs/performance.svg; run this test with -Dinlay.rewrite=true to draw it again")
                .isEqualToNormalizingNewlines(picture);
    }
}
