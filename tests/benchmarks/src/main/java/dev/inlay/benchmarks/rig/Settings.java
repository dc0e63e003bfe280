package dev.inlay.benchmarks.rig;

import dev.inlay.benchmarks.table.Contender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the benchmarks from environment variables.
 *
 * @param rounds the number of measurements of each contender ({@code BENCH_ROUNDS})
 * @param roundLength the duration of a measurement ({@code BENCH_SECONDS})
 * @param warmUpLimit the longest warm-up of a contender ({@code BENCH_WARMUP_SECONDS})
 * @param concurrency the number of concurrent callers ({@code BENCH_CONCURRENCY})
 * @param fixedRate the calls per second at which latency is measured ({@code BENCH_RATE})
 * @param operations selects rows by their work ({@code BENCH_OPERATIONS})
 * @param contenders selects contenders by their name ({@code BENCH_CONTENDERS})
 * @param countsAllocation whether to report the bytes that a call allocates instead of its speed ({@code BENCH_ALLOCATION})
 * @param daprd the path of daprd ({@code DAPR_BIN}); null if it is not set
 * @param sidecar the path of Inlay's sidecar ({@code SIDECAR_BIN}); by default the one that the build has created
 * @param repository the root of the repository, in which everything is built
 * @param predecessor the root of another build, which takes part too ({@code BENCH_PREDECESSOR}); null if it is not set
 */
public record Settings(
        int rounds,
        Duration roundLength,
        Duration warmUpLimit,
        int concurrency,
        int fixedRate,
        Pattern operations,
        Pattern contenders,
        boolean countsAllocation,
        @Nullable Path daprd,
        Path sidecar,
        Path repository,
        @Nullable Path predecessor) {

    private static final String SIDECAR = "sidecar/target/bin/daprd";

    /** Reads the settings. */
    public static Settings from(Map<String, String> environment) {
        Path repository = Path.of(System.getProperty("benchmark.repository", ""))
                .toAbsolutePath()
                .normalize();
        Path sidecar = program("SIDECAR_BIN", environment.get("SIDECAR_BIN"));
        return new Settings(
                number(environment, "BENCH_ROUNDS", 5),
                Duration.ofSeconds(number(environment, "BENCH_SECONDS", 1)),
                Duration.ofSeconds(number(environment, "BENCH_WARMUP_SECONDS", 60)),
                number(environment, "BENCH_CONCURRENCY", 16),
                number(environment, "BENCH_RATE", 500),
                Pattern.compile(environment.getOrDefault("BENCH_OPERATIONS", ""), Pattern.CASE_INSENSITIVE),
                Pattern.compile(environment.getOrDefault("BENCH_CONTENDERS", ""), Pattern.CASE_INSENSITIVE),
                Boolean.parseBoolean(environment.get("BENCH_ALLOCATION")),
                program("DAPR_BIN", environment.get("DAPR_BIN")),
                sidecar == null ? repository.resolve(SIDECAR) : sidecar,
                repository,
                build(environment.get("BENCH_PREDECESSOR")));
    }

    /** Whether one of these works is to be measured. */
    public boolean includes(String... works) {
        return Stream.of(works).anyMatch(operations.asPredicate());
    }

    /** Whether a contender takes part. */
    public boolean includes(Contender contender) {
        return contenders.matcher(contender.label()).find()
                && (contender != Contender.DAPRD || daprd != null)
                && (!contender.isPredecessor() || predecessor != null);
    }

    /** Returns the sidecars that take part. */
    public List<Contender> sidecars() {
        return Stream.of(Contender.values())
                .filter(contender -> contender.isSidecar() && includes(contender))
                .toList();
    }

    /** Returns the program of a sidecar that takes part. */
    public Path program(Contender contender) {
        if (contender == Contender.DAPRD) {
            return Objects.requireNonNull(daprd);
        }
        return contender.isPredecessor() ? buildOf(contender).resolve(SIDECAR) : sidecar;
    }

    /** Returns the root of the build from which a contender gets Inlay. */
    public Path buildOf(Contender contender) {
        return contender.isPredecessor() ? Objects.requireNonNull(predecessor) : repository;
    }

    /** Returns a folder with jars that only some applications get. */
    public Path libraries(String name) {
        Path libraries = repository.resolve("tests/benchmarks/target").resolve(name);
        if (!Files.isDirectory(libraries)) {
            throw new IllegalStateException(
                    "the benchmark needs the jars in " + libraries + ", which the profile bench copies");
        }
        return libraries;
    }

    private static @Nullable Path build(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        Path path = Path.of(text).toAbsolutePath().normalize();
        if (!Files.isDirectory(path.resolve("runtime/target"))) {
            throw new IllegalArgumentException(
                    "BENCH_PREDECESSOR is '" + text + "' (expected: the root of a repository in which Inlay is built)");
        }
        return path;
    }

    /** Reads a variable that is a positive number. */
    public static int number(Map<String, String> environment, String name, int defaultValue) {
        String text = environment.getOrDefault(name, "");
        if (text.isBlank()) {
            return defaultValue;
        }
        if (!text.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException(name + " is '" + text + "' (expected: a whole number from 1)");
        }
        return Integer.parseInt(text);
    }

    private static @Nullable Path program(String name, @Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        Path path = Path.of(text);
        if (!Files.isExecutable(path)) {
            throw new IllegalArgumentException(name + " is '" + text + "', which is not an executable file");
        }
        return path.toAbsolutePath();
    }
}
