package dev.inlay.wire;

import dev.inlay.testkit.internal.wire.HttpWireKit;
import dev.inlay.testkit.internal.wire.ProcessTarget;
import dev.inlay.testkit.internal.wire.WireSetup;
import dev.inlay.testkit.internal.wire.WireTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Verifies the expectations of the wire tests with daprd. */
@EnabledIfEnvironmentVariable(
        named = "DAPR_BIN",
        matches = ".+",
        disabledReason =
                "DAPR_BIN is not set to the path of a daprd binary, so the expectations are not verified with it")
class DaprdHttpWireTests extends HttpWireKit {

    @TempDir
    private Path folder;

    @Override
    protected boolean isDaprd() {
        return true;
    }

    @Override
    protected boolean hasCryptography() {
        return true;
    }

    @Override
    protected WireTarget start(WireSetup setup) throws IOException {
        return new ProcessTarget(List.of(System.getenv("DAPR_BIN")), Files.createTempDirectory(folder, "daprd"), setup);
    }
}
