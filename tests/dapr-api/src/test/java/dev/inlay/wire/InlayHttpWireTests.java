package dev.inlay.wire;

import dev.inlay.testkit.internal.wire.HttpWireKit;
import dev.inlay.testkit.internal.wire.WireSetup;
import dev.inlay.testkit.internal.wire.WireTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API of an Inlay runtime complies with the wire tests. */
class InlayHttpWireTests extends HttpWireKit {

    @TempDir
    private Path folder;

    @Override
    protected boolean hasCryptography() {
        return true;
    }

    @Override
    protected WireTarget start(WireSetup setup) throws IOException {
        return new InlayTarget(Files.createTempDirectory(folder, "inlay"), setup);
    }
}
