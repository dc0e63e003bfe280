package dev.inlay.testkit.internal.daprd;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class DaprBinTests {

    @Test
    void withoutTheVariableTheTestIsSkipped() {
        assertThatThrownBy(() -> Daprd.dapr(null)).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void aMistypedPathOrAFolderFailsTheTest(@TempDir Path folder) {
        for (Path path : new Path[] {folder.resolve("daprdd"), folder}) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> Daprd.dapr(path.toString()))
                    .withMessageContaining("DAPR_BIN is '" + path + "'");
        }
    }
}
