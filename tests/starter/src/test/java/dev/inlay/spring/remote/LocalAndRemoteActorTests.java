package dev.inlay.spring.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.testkit.internal.controlplane.FakePlacement;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** A controller sees no difference between an actor in its own process and one in another, with Spring MVC and with WebFlux. */
@Tag("slow")
class LocalAndRemoteActorTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final List<String> NAMES = List.of("servlet", "reactive");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Map<String, ConfigurableApplicationContext> APPLICATIONS = new HashMap<>();

    private static FakePlacement placement;
    private static ApplicationLauncher launcher;

    @BeforeAll
    static void start(@TempDir Path folder) {
        placement = FakePlacement.shared();
        launcher = new ApplicationLauncher(folder);
        for (String name : NAMES) {
            APPLICATIONS.put(
                    name,
                    launcher.start(
                            DeskApplication.class,
                            name,
                            WebApplicationType.valueOf(name.toUpperCase(Locale.ROOT)),
                            "--spring.profiles.active=" + name,
                            "--inlay.state.path=" + launcher.stateFile(name),
                            "--inlay.actors.placement-address=" + placement.address(),
                            "--management.tracing.baggage.remote-fields=tenant",
                            "--management.tracing.baggage.correlation.fields=tenant",
                            // Spring Boot 3, Spring Boot 4
                            "--server.error.include-message=always",
                            "--spring.web.error.include-message=always"));
        }
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(get("servlet", "reactive", "plainLog").statusCode()).isEqualTo(200);
            assertThat(get("reactive", "servlet", "plainLog").statusCode()).isEqualTo(200);
        });
    }

    @AfterAll
    static void stop() {
        launcher.close();
        placement.close();
    }

    static Stream<Arguments> callersAndHosts() {
        return NAMES.stream().flatMap(caller -> NAMES.stream().map(host -> Arguments.of(caller, host)));
    }

    private static HttpResponse<String> get(String caller, String host, String method)
            throws IOException, InterruptedException {
        String port = APPLICATIONS.get(caller).getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/" + host + "/" + method))
                .header("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01")
                .header("baggage", "tenant=acme")
                .timeout(LIMIT)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String response(String caller, String host, String method) throws Exception {
        HttpResponse<String> response = get(caller, host, method);
        return response.statusCode() + " " + response.body();
    }

    @ParameterizedTest
    @MethodSource("callersAndHosts")
    void theResponseHasTheStatusThatTheExceptionDeclares(String caller, String host) throws Exception {
        for (String method : List.of("annotated", "wrapped", "nested")) {
            assertThat(response(caller, host, method))
                    .as(method)
                    .startsWith("409")
                    .contains("\"message\":\"sold out\"");
        }
        assertThat(response(caller, host, "programmatic")).startsWith("410").contains("\"message\":\"closed\"");
        assertThat(response(caller, host, "problem")).startsWith("402");
        assertThat(response(caller, host, "undeclared")).startsWith("500");
    }

    @ParameterizedTest
    @MethodSource("callersAndHosts")
    void theLogLinesOfAMethodHaveTheTraceAndBaggageOfTheRequest(String caller, String host) throws Exception {
        assertThat(get(caller, host, "plainLog").body()).isEqualTo(TRACE + " acme");
        assertThat(get(caller, host, "reactiveLog").body()).isEqualTo(TRACE + " acme");
    }

    @Test
    void remindersTimersAndJobsHaveTracesOfTheirOwn() throws Exception {
        JobClient jobs = APPLICATIONS.get("servlet").getBean(JobClient.class);

        assertThat(response("servlet", "servlet", "wakeUp")).startsWith("200");
        jobs.blocking().schedule("plain job", JobOptions.after(Duration.ZERO));
        jobs.blocking().schedule("reactive job", JobOptions.after(Duration.ZERO));

        List<String> traces = Stream.of("reminder", "timer", "plain job", "reactive job")
                .map(DeskApplication::traceAt)
                .map(trace -> {
                    assertThat(trace).succeedsWithin(LIMIT);
                    return trace.join();
                })
                .toList();
        assertThat(traces)
                .allMatch(id -> id.matches("[0-9a-f]{32}"))
                .doesNotContain(TRACE)
                .doesNotHaveDuplicates();
    }
}
