package dev.inlay.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterMeters;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.telemetry.FailureListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.spring.internal.dashboard.DashboardApi;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The files in {@code monitoring} against the metrics of an application and a sidecar that have worked and failed. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class MonitoringTests {

    static final Duration LIMIT = Duration.ofMinutes(1);

    private static final Path ROOT = Path.of(Objects.requireNonNull(
            System.getProperty("inlay.root"), "Set -Dinlay.root to the root folder of the repository."));
    private static final int WEB_PORT = FreePorts.find();
    private static final int RUNTIME_PORT = FreePorts.find();

    private static Warehouse warehouse;
    private static ConfigurableApplicationContext shop;

    @BeforeAll
    static void startAndWork(@TempDir Path folder) throws Exception {
        Path registry = folder.resolve("registry.db");
        warehouse = new Warehouse(ROOT.resolve("sidecar/target/bin/daprd"), folder, registry);
        shop = SpringApplication.run(
                Shop.class,
                "--spring.application.name=shop",
                "--management.endpoints.web.exposure.include=health,prometheus",
                "--management.metrics.tags.application=shop",
                "--server.address=127.0.0.1",
                "--server.port=" + WEB_PORT,
                "--HOME=" + folder,
                "--inlay.isolated=false",
                "--inlay.dashboard.enabled=true",
                "--inlay.components.statestore.type=state.in-memory",
                "--inlay.components.pubsub.type=pubsub.in-memory",
                "--inlay.components.lockstore.type=lock.in-memory",
                "--inlay.name-resolution.type=sqlite",
                "--inlay.name-resolution.configuration.connectionString=" + registry,
                "--inlay.internal-grpc-port=0",
                "--inlay.api.enabled=true",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=" + RUNTIME_PORT);
        warehouse.work();
        shop.getBean(Shop.class).work();
        reportWhatIsCostlyToCause();
    }

    /** A turn is stuck only after 30 seconds, and a cluster or an input binding needs a server. The meters are the real ones. */
    private static void reportWhatIsCostlyToCause() {
        Telemetry telemetry = ManagedRuntime.of(shop.getBean(InlayRuntime.class))
                .api(() -> {})
                .telemetry();
        telemetry.actorListener().stuckTurnsChanged("Cart", 1);
        FailureListener.of(telemetry).deadLetterForwarded("queue");
        ClusterMeters.register(() -> new ClusterStatus(true, List.of(), null), shop.getBean(MeterRegistry.class));
    }

    @AfterAll
    static void stop() {
        if (warehouse != null) {
            warehouse.close();
        }
        if (shop != null) {
            shop.close();
        }
    }

    static List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("monitoring"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static Scrape metricsFor(String file) throws IOException {
        Scrape actuator = Scrape.of(WEB_PORT, "/actuator/prometheus");
        Scrape runtime = Scrape.of(RUNTIME_PORT, "/metrics");
        return switch (file) {
            case "starter-rules.yaml", "starter-dashboard.json" -> actuator;
            case "runtime-rules.yaml" -> runtime;
            // A sidecar runs workflows only with the worker of an SDK. The starter has the same engine.
            case "sidecar-rules.yaml", "sidecar-dashboard.json" ->
                Scrape.of(warehouse.metricsPort, "/metrics").and(runtime.only("dapr_runtime_workflow_"));
            default -> throw new IllegalArgumentException("Say here which metrics " + file + " is for.");
        };
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyQueryUsesMetricsAndLabelsThatExist(String file) throws IOException {
        List<Query> queries = Query.in(ROOT.resolve("monitoring").resolve(file));

        assertThat(queries).isNotEmpty();
        await().atMost(LIMIT).untilAsserted(() -> {
            Scrape scrape = metricsFor(file);
            queries.forEach(query -> query.assertFits(scrape));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            rate(inlay_state_seconds_total[5m]); none
            sum by (store) (inlay_state_seconds_count); none
            inlay_state_seconds_count{store="statestore"}; none
            inlay_state_seconds_count{error!~"none|Conflict"}; none
            sum by (component) (inlay_state_seconds_count); {{ $labels.operation }}
            """)
    void aWrongNameIsNoticed(String expression, String texts) throws IOException {
        Scrape scrape = metricsFor("starter-rules.yaml");

        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> new Query(expression, texts).assertFits(scrape));
    }

    @Test
    void theAlertsForFailedTasksHaveAGaugeThatCountsATaskUntilItIsDiscarded() throws Exception {
        String gauge = "inlay_jobs_failed{application=\"shop\",method=\"pay\"} ";
        assertThat(Query.in(ROOT.resolve("monitoring/starter-rules.yaml")))
                .filteredOn(query -> query.expression().contains("(inlay_jobs_failed)"))
                .hasSize(2);
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(metricsFor("starter-rules.yaml").text()).contains(gauge + "1.0"));

        new DashboardApi(shop.getBean(InlayRuntime.class), null, false, TimeSource.system())
                .send("DELETE", "/v1.0-alpha1/failed-triggers", new byte[0])
                .block(LIMIT);

        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(metricsFor("starter-rules.yaml").text()).contains(gauge + "0.0"));
    }

    @Test
    void theReferenceHasEveryCounterAndGaugeWithItsTags() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/observations.md"));
        List<String> described = Pattern.compile("(?m)^\\| (`inlay\\S+ \\| (?:counter|gauge) \\|[^|]*)")
                .matcher(page)
                .results()
                .map(row -> row.group(1).strip())
                .toList();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(shop.getBean(MeterRegistry.class).getMeters().stream()
                                .filter(meter -> meter instanceof Counter || meter instanceof Gauge)
                                .map(Meter::getId)
                                // The guide of the outbox has its gauges.
                                .filter(id -> id.getName().matches("inlay\\.(?!outbox).*"))
                                .map(MonitoringTests::row)
                                .distinct())
                        .containsExactlyInAnyOrderElementsOf(described));
    }

    private static String row(Meter.Id meter) {
        String tags = meter.getTags().stream()
                .map(tag -> "`" + tag.getKey() + "`")
                .filter(key -> !key.equals("`application`"))
                .collect(Collectors.joining(", "));
        return "`%s` | %s | %s"
                .formatted(meter.getName(), meter.getType().name().toLowerCase(Locale.ROOT), tags)
                .strip();
    }

    @Test
    void theGuideExplainsEveryAlert() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String file : files()) {
            all.append(Files.readString(ROOT.resolve("monitoring").resolve(file)));
        }
        String guide = Files.readString(ROOT.resolve("docs/monitoring.md"));

        assertThat(Pattern.compile("- alert: (\\w+)").matcher(all).results().map(alert -> alert.group(1)))
                .isNotEmpty()
                .allMatch(alert -> guide.contains("\n### " + alert + "\n"), "has a heading");
    }
}
