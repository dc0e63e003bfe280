package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Dapr's hello-world applications in node and python, unmodified, as {@code docs/run.md} runs them in terminals. Skipped unless
 * the environment variable {@code QUICKSTARTS} is the folder of a clone of dapr/quickstarts.
 */
class HelloWorldTests {

    private static final String PERSISTED = "Successfully persisted state.";

    private static final String RESOURCES = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: statestore
            spec:
              type: state.in-memory
              version: v1
            ---
            """ + TerminalWalkThroughTests.PUBSUB;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path home;

    private static final Map<String, String> ENVIRONMENT = new HashMap<>(System.getenv());

    private final int port = OrderServiceClient.freePort();

    @BeforeAll
    static void install() throws IOException {
        String quickstarts = System.getenv("QUICKSTARTS");
        assumeTrue(
                quickstarts != null,
                "skipped: set QUICKSTARTS to the folder of a clone of https://github.com/dapr/quickstarts");
        SampleProject.buildPrograms(home);
        copy(Path.of(quickstarts, "tutorials/hello-world"), home);
        Path programs = Files.createDirectories(home.resolve("venv/bin"));
        Files.createSymbolicLink(programs.resolve("inlay"), BuildArtifacts.launcher());
        ENVIRONMENT.put("HOME", home.toString());
        ENVIRONMENT.put("PATH", programs + ":" + System.getenv("PATH"));
        ENVIRONMENT.put("MAVEN_USER_HOME", SampleProject.MAVEN_HOME);
        try (PseudoTerminal terminal = PseudoTerminal.open(home, ENVIRONMENT)) {
            terminal.run("(cd node && npm install)");
            terminal.run("python3 -m venv venv && pip install -r python/requirements.txt");
        }
    }

    @AfterAll
    static void stopControlPlane() {
        InlayRunTests.stopControlPlane(home);
    }

    private static void copy(Path folder, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = copy.resolve(folder.relativize(file));
                Files.createDirectories(to.resolveSibling(""));
                Files.copy(file, to);
            }
        }
    }

    @Test
    void bothApplicationsRunInTerminalsOfTheirOwn() {
        try (PseudoTerminal node = PseudoTerminal.open(home.resolve("node"), ENVIRONMENT);
                PseudoTerminal python = PseudoTerminal.open(home.resolve("python"), ENVIRONMENT);
                PseudoTerminal third = PseudoTerminal.open(home.resolve("node"), ENVIRONMENT)) {
            node.type("inlay run --app-id nodeapp --app-port " + port + " -- node app.js");
            node.awaitOutput("dapr initialized. Status: Running.");
            third.run("inlay invoke --app-id nodeapp --method neworder --data-file sample.json");
            node.awaitOutput("Got a new order! Order ID: 42");
            assertThat(third.run("inlay invoke --app-id nodeapp --method order --verb GET"))
                    .contains("{\"orderId\":\"42\"}");

            python.type("inlay run --app-id pythonapp -- python3 app.py");
            node.awaitOutput("Got a new order! Order ID: 1\r\n" + PERSISTED);
            assertThat(third.run("inlay list")).contains("nodeapp ", "pythonapp ");

            assertThat(third.run("inlay stop pythonapp nodeapp"))
                    .contains("app stopped successfully: nodeapp", "app stopped successfully: pythonapp");
            assertThat(node.awaitPrompt()).isZero();
            assertThat(python.awaitPrompt()).isZero();
            assertThat(node.processes()).isEmpty();
            assertThat(python.processes()).isEmpty();
        }
    }

    @Test
    void bothApplicationsRunFromATemplateWithADashboard() throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("resources")).resolve("resources.yaml"), RESOURCES);
        Files.writeString(home.resolve("dapr.yaml"), String.format("""
                version: 1
                common:
                  resourcesPath: ./resources
                apps:
                - appID: nodeapp
                  appDirPath: ./node
                  appPort: %d
                  command: ["node", "app.js"]
                - appID: pythonapp
                  appDirPath: ./python
                  command: ["python3", "app.py"]
                """, port));
        try (PseudoTerminal first = PseudoTerminal.open(home, ENVIRONMENT);
                PseudoTerminal second = PseudoTerminal.open(home, ENVIRONMENT)) {
            first.type("inlay run -f .");
            first.awaitOutput("nodeapp   │ \u001B[0m" + PERSISTED);
            first.awaitOutput("Dashboard: http://localhost:");
            List<ProcessHandle> processes = first.processes();

            assertThat(second.run("inlay dashboard")).contains("http://localhost:");
            assertThat(second.run("inlay publish -i nodeapp -p pubsub -t orders -d '{\"number\":7}'"))
                    .contains("Event published successfully");
            second.run("inlay stop -f .");

            assertThat(first.awaitPrompt()).isZero();
            assertThat(processes)
                    .allSatisfy(process -> assertThat(process.onExit()).succeedsWithin(Program.TIMEOUT));
        }
    }
}
