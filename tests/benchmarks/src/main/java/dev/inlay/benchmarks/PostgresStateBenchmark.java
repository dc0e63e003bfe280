package dev.inlay.benchmarks;

import dev.inlay.state.StateClient;
import dev.inlay.testkit.daprd.Daprd;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Compares reading and writing values in PostgreSQL: with the R2DBC driver, with the embedded runtime, and through daprd. */
final class PostgresStateBenchmark {

    private static final String APP_ID = "shop";
    private static final String PREFIX = APP_ID + "||";
    private static final String PATH = "/v1.0/state/statestore";
    private static final String VALUE = "{\"orderId\":42,\"item\":\"a small thing\",\"amount\":3}";
    private static final byte[] BYTES = VALUE.getBytes(StandardCharsets.UTF_8);
    private static final List<String> KEYS =
            IntStream.range(0, 10_000).mapToObj(i -> "order-" + i).toList();

    /** Inlay's default. */
    private static final int CONNECTIONS = 8;

    private static final String STORE = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: statestore
            spec:
              type: state.postgresql
              version: v2
              metadata:
                - {name: connectionString, value: "%s"}
                - {name: maxConns, value: "%d"}
            """;

    private final Settings settings;
    private final Path folder;
    private final Report report;

    /** A way to the table. */
    private record Variant(
            String name,
            List<MeasuredProcess> processes,
            Function<String, Mono<?>> get,
            Function<String, Mono<?>> save) {}

    PostgresStateBenchmark(Settings settings, Path folder, Report report) {
        this.settings = settings;
        this.folder = folder;
        this.report = report;
    }

    void run() {
        report.title(
                "State on PostgreSQL", """
                Random keys out of %d with values of %d bytes, in one table of state.postgresql v2. %d concurrent callers, and %d
                connections for each variant. R2DBC: r2dbc-postgresql and r2dbc-pool with one prepared statement for each call.
                In favour of embedded: calls that would wait for a connection share a statement, and saves a commit. R2DBC and daprd
                send one for each call, and so does embedded with fewer callers than connections (BENCH_CONCURRENCY=4).
                In favour of R2DBC: it has no time limit and no retry.
                Against daprd: the CPU time of its caller includes an HTTP client. Tracing and metrics are off for all.
                The server does not wait for the disk (fsync is off), which would add to the gain from shared commits.
                """.formatted(KEYS.size(), BYTES.length, settings.concurrency(), CONNECTIONS));
        try (Postgres postgres = Postgres.start();
                R2dbcState driver = new R2dbcState(postgres.port(), CONNECTIONS);
                EmbeddedState embedded = new EmbeddedState(
                        APP_ID,
                        "state.postgresql",
                        "v2",
                        Map.of("connectionString", postgres.url(), "maxConns", Integer.toString(CONNECTIONS)))) {
            StateClient client = embedded.client();
            Flux.fromIterable(KEYS).flatMap(key -> client.save(key, BYTES)).blockLast(Duration.ofMinutes(1));
            List<MeasuredProcess> processes = List.of(MeasuredProcess.caller(), postgres.measured());
            // single() makes a read that finds nothing a failure.
            List<Variant> variants = new ArrayList<>(List.of(
                    new Variant(
                            "R2DBC",
                            processes,
                            key -> driver.get(PREFIX + key).single(),
                            key -> driver.save(PREFIX + key, BYTES)),
                    new Variant(
                            "embedded",
                            processes,
                            key -> client.get(key, byte[].class).single(),
                            key -> client.save(key, BYTES))));
            Path program = settings.daprd();
            if (program == null) {
                report.line("DAPR_BIN is not set: daprd is not measured.");
                measure(variants);
                return;
            }
            try (Daprd daprd = startDaprd(program, postgres)) {
                variants.add(through(daprd, postgres));
                measure(variants);
            }
        }
    }

    private Daprd startDaprd(Path program, Postgres postgres) {
        return new SidecarVariant("daprd", program, folder, 0)
                .startWithComponent(APP_ID, STORE.formatted(postgres.url(), CONNECTIONS));
    }

    private Variant through(Daprd daprd, Postgres postgres) {
        HttpApiClient calls = new HttpApiClient("daprd-postgresql", daprd.httpPort(), settings.concurrency());
        return new Variant(
                "daprd",
                List.of(MeasuredProcess.caller(), new MeasuredProcess("daprd", daprd.process()), postgres.measured()),
                key -> calls.exchange(HttpMethod.GET, PATH + "/" + key, null)
                        .filter(body -> body.length > 0)
                        .single(),
                key -> calls.exchange(
                        HttpMethod.POST,
                        PATH,
                        ("[{\"key\":\"" + key + "\",\"value\":" + VALUE + "}]").getBytes(StandardCharsets.UTF_8)));
    }

    private void measure(List<Variant> variants) {
        measure("get", variants, Variant::get);
        measure("save", variants, Variant::save);
    }

    private void measure(String name, List<Variant> variants, Function<Variant, Function<String, Mono<?>>> operation) {
        List<Scenario> scenarios = variants.stream()
                .map(variant -> new Scenario(name + ": " + variant.name(), variant.processes(), () -> operation
                        .apply(variant)
                        .apply(KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size())))))
                .toList();
        scenarios.forEach(scenario -> HttpApiClient.awaitSuccess(scenario.call()));
        Map<Scenario, Measurement> measurements =
                new LoadGenerator(settings.concurrency()).measureInTurns(scenarios, settings);
        report.line("");
        report.table(measurements);
        report.ratios(measurements, scenarios.get(0));
        if (settings.daprd() != null) {
            report.ratios(measurements, scenarios.get(scenarios.size() - 1));
        }
    }
}
