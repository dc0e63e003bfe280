package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Dapr's SDKs for JavaScript and Python work with the sidecar and with an application that serves Dapr's API itself.
 */
class SdkTests {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static TestRuntimes runtimes;
    private static SdkApplications applications;

    @BeforeAll
    static void open(@TempDir Path folder) throws Exception {
        runtimes = new TestRuntimes(folder);
        applications = new SdkApplications(runtimes);
    }

    @AfterAll
    static void close() throws Exception {
        runtimes.close();
    }

    @ParameterizedTest
    @CsvSource({"http,sidecar", "http,embedded", "grpc,sidecar", "grpc,embedded"})
    void javascript(String protocol, String runtime) throws IOException {
        runClient(Toolchain.javascript(), List.of("node", "client.mjs"), protocol, runtime);
    }

    @ParameterizedTest
    @CsvSource({"http,sidecar", "http,embedded", "grpc,sidecar", "grpc,embedded"})
    void python(String protocol, String runtime) throws IOException {
        List<String> command = List.of(Toolchain.python(), "client.py");
        runClient(Toolchain.pythonScripts(), command, protocol, runtime);
    }

    @ParameterizedTest
    @CsvSource({"http,sidecar", "grpc,embedded"})
    void newestPython(String protocol, String runtime) throws IOException {
        runClient(Toolchain.pythonScripts(), List.of(Toolchain.newestPython(), "client.py"), protocol, runtime);
    }

    private static void runClient(Path folder, List<String> command, String protocol, String kind) throws IOException {
        SdkApplications.Runtime runtime = kind.equals("sidecar") ? applications.sidecar() : applications.embedded();
        Map<String, Object> environment = Map.of(
                "PROTOCOL", protocol,
                "DAPR_API_METHOD_INVOCATION_PROTOCOL", protocol,
                "DAPR_HTTP_PORT", runtime.httpPort(),
                "DAPR_GRPC_PORT", runtime.grpcPort(),
                "RUNTIME_ID", runtime.appId(),
                "APPS", String.join(",", applications.apps()),
                "RUN", UUID.randomUUID());
        Path outputFolder = runtimes.createFolder("client");
        try (ScriptProcess client = ScriptProcess.start(folder, outputFolder, environment, command)) {
            client.awaitSuccess(LIMIT);
            assertThat(client.lines()).as(client::output).endsWith("done");
            System.out.printf(
                    "%s: %d checks passed over %s with the %s runtime%n",
                    command.get(command.size() - 1), client.linesWith("ok - ").size(), protocol, kind);
        }
    }
}
