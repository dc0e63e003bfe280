package dev.inlay.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.benchmarks.table.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ComparisonTests {

    private final List<Row> rows = new ArrayList<>();
    private final Rig rig;
    private final Comparison comparison;

    ComparisonTests() throws IOException {
        rig = new Rig(Settings.from(Map.of("BENCH_ROUNDS", "1", "BENCH_WARMUP_SECONDS", "6")));
        comparison = new Comparison(rig, rows::add);
    }

    @AfterEach
    void close() throws IOException {
        rig.close();
    }

    /** Reports a rate for each work without taking any time. */
    private record Fake(ToLongFunction<String> rate) implements Entrant {

        @Override
        public Load load(String work) {
            return new Load() {
                @Override
                public Round run(Duration length) {
                    return new Round(rate.applyAsLong(work), length);
                }

                @Override
                public Duration latency(Duration length, int callsPerSecond) {
                    return Duration.ofMillis(2);
                }
            };
        }

        @Override
        public List<MeasuredProcess> processes() {
            return List.of();
        }
    }

    private List<String> lines() {
        return rows.stream().map(new Table(false)::line).toList();
    }

    @Test
    void aContenderThatDoesNotStartIsMarkedAndTheOthersAreMeasured() {
        comparison.add(Contender.RAW, (its, contender) -> new Fake(work -> 100));
        comparison.add(Contender.EMBEDDED, (its, contender) -> {
            throw new IOException("does not start");
        });

        comparison.measureWithLatency("work");

        assertThat(lines())
                .containsExactly(
                        "| work | per s | 100 | **failed** |  |  |  |  | 4 |",
                        "|  | p99 µs at 500 per s | 2,000 | **failed** |  |  |  |  |  |");
        assertThat(rows).allMatch(Row::hasFailed);
    }

    @Test
    void aContenderThatFailsUnderLoadIsStoppedAndStartsAgainForTheNextWork() {
        AtomicInteger stops = new AtomicInteger();
        comparison.add(Contender.EMBEDDED, (its, contender) -> {
            its.<AutoCloseable>own(stops::incrementAndGet);
            return new Fake(work -> {
                if (work.equals("first")) {
                    throw new IllegalStateException("a call has failed");
                }
                return 100;
            });
        });

        comparison.measure("first", "second");

        assertThat(rows).extracting(Row::hasFailed).containsExactly(true, false);
        assertThat(stops).hasValue(1);
    }

    @Test
    void aWarmUpThatTheLimitEndsIsMarked() {
        AtomicInteger rising = new AtomicInteger();
        comparison.add(Contender.RAW, (its, contender) -> new Fake(work -> 700));
        comparison.add(Contender.EMBEDDED, (its, contender) -> new Fake(work -> rising.addAndGet(100)));

        comparison.measure("work");

        assertThat(lines()).containsExactly("| work | per s | 700 | 700 |  |  | 1.00 |  | 4, >6 |");
    }

    @Test
    void theFirstMinuteHasARowOfItsOwnAndDoesNotShortenTheWarmUp() {
        AtomicInteger rounds = new AtomicInteger();
        comparison.add(
                Contender.EMBEDDED, (its, contender) -> new Fake(work -> rounds.getAndIncrement() == 0 ? 600 : 700));

        comparison.measureFirstMinuteAndSteady("work");

        assertThat(lines())
                .startsWith(
                        "| work, first 6 s | per s |  | 100 |  |  |  |  |  |",
                        "| work | per s |  | 700 |  |  |  |  | 10 |");
    }

    @Test
    void aModeHasRowsOfItsOwnThatRepeatTheOtherContenders() {
        comparison.add(Contender.RAW, (its, contender) -> new Fake(work -> 100));
        comparison.add(Contender.EMBEDDED, (its, contender) -> new Fake(work -> 200));
        comparison.add(Contender.EMBEDDED, "fast", (its, contender) -> new Fake(work -> 300));

        comparison.measure("work");

        assertThat(lines())
                .containsExactly(
                        "| work | per s | 100 | 200 |  |  | 2.00 |  | 4, 4 |",
                        "| work, fast | per s | 100 | 300 |  |  | 3.00 |  | 4, 4 |");
    }
}
