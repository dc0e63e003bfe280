package dev.inlay.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes that a call allocates, in the programs of the benchmarks. Unlike time, they are nearly the same on every machine. */
@Tag("slow")
class AllocationTests {

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            # benchmark | work | budget, embedded | budget, sidecar
            invoke | invoke, 1 KiB | 47500 | 65500
            state | save, 1 KiB, Redis | 3700 | 14700
            actors | actor call that saves, Redis | 32100 | 39600
            pubsub | event, 1 KiB, Redis | 27300 | 39100
            """)
    void aCallKeepsItsBudget(String benchmark, String work, int embedded, int sidecar) {
        Settings settings = Settings.from(Map.of(
                "BENCH_ALLOCATION", "true",
                "BENCH_CONCURRENCY", "1",
                "BENCH_CONTENDERS", "embedded|sidecar",
                "BENCH_OPERATIONS", "^" + work + "$"));
        assertThat(settings.sidecar())
                .as("the sidecar, which ./mvnw verify builds")
                .isExecutable();
        List<Row> rows = new ArrayList<>();

        Benchmarks.run(benchmark, settings, rows::add);

        assertThat(rows.get(0).work()).isEqualTo(work);
        SoftAssertions.assertSoftly(all -> Map.of(Contender.EMBEDDED, embedded, Contender.SIDECAR, sidecar)
                .forEach((contender, budget) -> all.assertThat(
                                rows.get(0).figures().get(contender).median())
                        .as("""
                                Bytes for each '%s', %s. If the change is intended, set the budget in AllocationTests to 10 %% above \
                                them. An allocation profile shows where they come from.""", work, contender.label())
                        .isBetween(0.6 * budget, (double) budget)));
    }
}
