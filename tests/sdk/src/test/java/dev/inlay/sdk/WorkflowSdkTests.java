package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows that are written with Dapr's SDKs for JavaScript and Python run on the sidecar, which is killed during the last one. */
class WorkflowSdkTests {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void javascript(boolean hasDaprReminders) throws Exception {
        run(Toolchain.javascript(), List.of("node", "workflows.mjs"), "hangOnce", hasDaprReminders);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void python(boolean hasDaprReminders) throws Exception {
        run(Toolchain.pythonScripts(), List.of(Toolchain.python(), "workflows.py"), "hang_once", hasDaprReminders);
    }

    /** Its worker gets history deltas. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newestPython(boolean hasDaprReminders) throws Exception {
        run(
                Toolchain.pythonScripts(),
                List.of(Toolchain.newestPython(), "workflows.py"),
                "hang_once",
                hasDaprReminders);
    }

    @Test
    void aClientManagesTheWorkflowsOfAnotherApplication() throws Exception {
        List<String> command = List.of(Toolchain.newestPython(), "other_application.py");
        try (TestRuntimes runtimes = new TestRuntimes(folder)) {
            String placement = "--placement-host-address=" + runtimes.startPlacement(Toolchain.placement());
            Map<String, Object> environment = Map.of(
                    "DAPR_GRPC_PORT", new WorkflowSidecar(runtimes, "shop", placement).grpcPort(),
                    "BILLING_GRPC_PORT", new WorkflowSidecar(runtimes, "billing", placement).grpcPort());
            ScriptProcess script = runtimes.closeLater(ScriptProcess.start(
                    Toolchain.newestPythonScripts(), runtimes.createFolder("script"), environment, command));

            script.awaitSuccess(LIMIT);
            assertThat(script.output()).contains("no workflow worker is connected for app 'biling'");
        }
    }

    @Test
    void aJavascriptWorkerReconnectsAfterAGracefulRestart() throws Exception {
        Path scripts = Toolchain.javascript();
        try (TestRuntimes runtimes = new TestRuntimes(folder)) {
            WorkflowSidecar sidecar = new WorkflowSidecar(runtimes, "shop");
            ScriptProcess script = start(runtimes, sidecar, scripts, List.of("node", "reconnect.mjs"));
            script.awaitLine("result 1");
            sidecar.stopAndRestart();
            Files.createFile(restartedFile());
            script.awaitSuccess(LIMIT);
            assertThat(script.lines()).as(script::output).contains("result 2");
        }
    }

    private ScriptProcess start(TestRuntimes runtimes, WorkflowSidecar sidecar, Path scripts, List<String> command)
            throws IOException {
        Map<String, Object> environment =
                Map.of("DAPR_GRPC_PORT", sidecar.grpcPort(), "RESTARTED_FILE", restartedFile());
        return runtimes.closeLater(ScriptProcess.start(scripts, runtimes.createFolder("script"), environment, command));
    }

    private Path restartedFile() {
        return folder.resolve("restarted");
    }

    private void run(Path scripts, List<String> command, String hangingActivity, boolean hasDaprReminders)
            throws Exception {
        try (TestRuntimes runtimes = new TestRuntimes(folder)) {
            WorkflowSidecar sidecar =
                    new WorkflowSidecar(runtimes, "shop", "--workflows-dapr-reminders=" + hasDaprReminders);
            ScriptProcess script = start(runtimes, sidecar, scripts, command);
            script.awaitLine("halfway");
            sidecar.killAndRestartDuring(hangingActivity);
            Files.createFile(restartedFile());
            script.awaitSuccess(LIMIT);
            assertThat(script.lines()).as(script::output).contains("ok - killed sidecar");
        }
    }
}
