package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The CLI does not depend on the runtime, so what both need exists twice. */
class CopiedSourcesTests {

    @Test
    void theCliDecodesFilesAsTheRuntimeDoes() throws IOException {
        List<String> classes = Sources.read(path -> path.endsWith("/TextFiles.java")).stream()
                .map(source -> source.text().substring(source.text().indexOf("public final class")))
                .toList();

        assertThat(classes).hasSize(2);
        assertThat(classes.get(0)).isEqualTo(classes.get(1));
    }
}
