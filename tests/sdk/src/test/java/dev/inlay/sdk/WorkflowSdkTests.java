package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
        run(Toolchain.javascript(), List.of("node", "workflows.mjs"), hasDaprReminders);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void python(boolean hasDaprReminders) throws Exception {
        run(Toolchain.pythonScripts(), List.of(Toolchain.python(), "workflows.py"), hasDaprReminders);
    }

    private void run(Path scripts, List<String> command, boolean hasDaprReminders) throws Exception {
        try (TestRuntimes runtimes = new TestRuntimes(folder)) {
            WorkflowSidecar sidecar =
                    new WorkflowSidecar(runtimes, "shop", "--workflows-dapr-reminders=" + hasDaprReminders);
            Path restarted = folder.resolve("restarted");
            Map<String, Object> environment = Map.of("DAPR_GRPC_PORT", sidecar.grpcPort(), "RESTARTED_FILE", restarted);
            Path output = runtimes.createFolder("script");
            ScriptProcess script = runtimes.closeLater(ScriptProcess.start(scripts, output, environment, command));
            script.awaitLine("halfway");
            sidecar.killAndRestart();
            Files.createFile(restarted);
            script.awaitSuccess(LIMIT);
            assertThat(script.lines()).as(script::output).contains("ok - killed sidecar");
        }
    }
}
