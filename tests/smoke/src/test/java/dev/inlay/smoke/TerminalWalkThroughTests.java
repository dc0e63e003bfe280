package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code docs/run.md} as a person types them, in two terminals. */
class TerminalWalkThroughTests {

    private static final String ORDER_SERVICE = "\u001B[94morder-service  │ \u001B[0m";
    private static final String CLIENT_SERVICE = "\u001B[95mclient-service │ \u001B[0m";

    static final String PUBSUB = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: pubsub
            spec:
              type: pubsub.in-memory
              version: v1
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @Test
    void theSamplesRunInOneTerminalAndAreUsedFromAnother() throws IOException {
        Path project = SampleProject.create(home.resolve("project"), OrderServiceClient.freePort());
        SampleProject.useOnlyTheFirstCompiler(project);
        Path resources = Files.createDirectories(project.resolve("order-service/.dapr/resources"));
        Files.writeString(resources.resolve("pubsub.yaml"), PUBSUB);
        Map<String, String> environment = Program.environment(home);
        try (PseudoTerminal first = PseudoTerminal.open(project, environment);
                PseudoTerminal second = PseudoTerminal.open(project, environment)) {
            first.type("./inlay run --no-cache -f .");
            first.awaitOutput(ORDER_SERVICE + OrderLog.PERSISTED + 1);
            first.awaitOutput(CLIENT_SERVICE + "Order 1 was accepted");
            first.awaitOutput("Dashboard: http://localhost:");
            List<ProcessHandle> processes = first.processes();

            assertThat(second.run("./inlay list"))
                    .startsWith("APP ID          HTTP PORT  GRPC PORT  APP PORT  COMMAND")
                    .containsPattern("(?m)^order-service   ")
                    .containsPattern("(?m)^client-service  ");
            opensTheDashboard(second.run("./inlay dashboard"), first.output());
            assertThat(second.run("./inlay logs order-service")).contains(OrderLog.PERSISTED + 1);
            assertThat(second.run("./inlay publish --publish-app-id order-service --pubsub pubsub --topic orders "
                            + "--data '{\"number\":7}'"))
                    .contains("✅  Event published successfully");

            assertThat(second.run("./inlay stop client-service"))
                    .contains("✅  app stopped successfully: client-service");
            assertThat(second.run("./inlay invoke --app-id order-service --method neworder "
                            + "--data '{\"data\":{\"orderId\":42}}'"))
                    .contains("✅  App invoked successfully");
            first.awaitOutput(ORDER_SERVICE + OrderLog.PERSISTED + 42);
            assertThat(second.run("./inlay invoke --app-id order-service --method order --verb GET"))
                    .contains(OrderLog.json(42));

            first.pressCtrlC();
            assertThat(first.awaitPrompt()).isZero();
            assertThat(first.output()).contains("Stopped app \"order-service\".");
            assertThat(processes)
                    .allSatisfy(process -> assertThat(process.onExit()).succeedsWithin(Program.TIMEOUT));
            assertThat(first.processes()).isEmpty();
            assertThat(second.run("./inlay list")).contains("No Dapr instances found.");
        }
    }

    private static void opensTheDashboard(String printed, String printedByRun) {
        String link = printed.replaceFirst("(?s)\\s.*", "");
        assertThat(printedByRun).contains("Dashboard: " + link);
        URI address = URI.create(link);
        assertThat(new OrderServiceClient(address.getPort())
                        .get(address.getPath() + "?" + address.getQuery())
                        .statusCode())
                .isEqualTo(303);
    }
}
