package dev.inlay.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the benchmarks from environment variables.
 *
 * @param rounds the number of measurements of each scenario ({@code BENCH_ROUNDS})
 * @param roundLength the duration of a measurement ({@code BENCH_SECONDS})
 * @param warmUp the duration of the warm-up of each scenario ({@code BENCH_WARMUP_SECONDS})
 * @param concurrency the number of concurrent callers ({@code BENCH_CONCURRENCY})
 * @param operations a regular expression that selects the parts of a benchmark
 *     ({@code BENCH_OPERATIONS})
 * @param daprd the path of daprd ({@code DAPR_BIN}); null if it is not set
 * @param sidecar the path of Inlay's sidecar ({@code SIDECAR_BIN}); by default the one that the build has created
 * @param controlPlane the folder with the programs of Inlay's control plane
 */
record Settings(
        int rounds,
        Duration roundLength,
        Duration warmUp,
        int concurrency,
        Pattern operations,
        @Nullable Path daprd,
        Path sidecar,
        Path controlPlane) {

    private static final String SIDECAR_PROPERTY = "benchmark.sidecar";

    static Settings from(Map<String, String> environment) {
        return new Settings(
                number(environment, "BENCH_ROUNDS", 5),
                Duration.ofSeconds(number(environment, "BENCH_SECONDS", 4)),
                Duration.ofSeconds(number(environment, "BENCH_WARMUP_SECONDS", 8)),
                number(environment, "BENCH_CONCURRENCY", 16),
                Pattern.compile(environment.getOrDefault("BENCH_OPERATIONS", ".*")),
                program("DAPR_BIN", environment.get("DAPR_BIN")),
                sidecar(environment.get("SIDECAR_BIN")),
                Path.of(System.getProperty("benchmark.control-plane", "control-plane/target/bin")));
    }

    private static int number(Map<String, String> environment, String name, int defaultValue) {
        String text = environment.getOrDefault(name, "");
        if (text.isBlank()) {
            return defaultValue;
        }
        if (!text.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException(name + " is '" + text + "' (expected: a whole number from 1)");
        }
        return Integer.parseInt(text);
    }

    private static Path sidecar(@Nullable String text) {
        Path configured = program("SIDECAR_BIN", text);
        return configured != null
                ? configured
                : Path.of(System.getProperty(SIDECAR_PROPERTY, "sidecar/target/bin/daprd"));
    }

    private static @Nullable Path program(String name, @Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        Path path = Path.of(text);
        if (!Files.isExecutable(path)) {
            throw new IllegalArgumentException(name + " is '" + text + "', which is not an executable file");
        }
        return path;
    }
}
