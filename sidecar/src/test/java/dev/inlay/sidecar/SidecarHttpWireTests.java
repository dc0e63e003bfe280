package dev.inlay.sidecar;

import dev.inlay.testkit.internal.wire.HttpWireKit;
import dev.inlay.testkit.internal.wire.ProcessTarget;
import dev.inlay.testkit.internal.wire.WireSetup;
import dev.inlay.testkit.internal.wire.WireTarget;
import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API of the sidecar, as a process of its own. */
@Tag("slow")
class SidecarHttpWireTests extends HttpWireKit {

    @TempDir
    private Path folder;

    @Override
    protected boolean hasCryptography() {
        return true;
    }

    @Override
    protected WireTarget start(WireSetup setup) throws IOException {
        List<String> program =
                ChildProcess.javaCommand(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), Daprd.class);
        return new ProcessTarget(program, Files.createTempDirectory(folder, "sidecar"), setup);
    }
}
