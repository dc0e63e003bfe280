package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentFactorySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluggableComponentSourceTests {

    @TempDir
    Path folder;

    @Test
    void theServiceLoaderFindsIt() {
        assertThat(ServiceLoader.load(ComponentFactorySource.class))
                .hasOnlyElementsOfType(PluggableComponentSource.class)
                .isNotEmpty();
    }

    @Test
    void aTypeIsServedWhileTheFolderExists() {
        assertThat(source(folder).find("state.acme")).isNotNull();
        assertThat(source(folder.resolve("absent")).find("state.acme")).isNull();
        assertThat(source(folder.resolve("absent")).requirement("state.acme"))
                .contains(folder.resolve("absent/acme.sock").toString(), "DAPR_COMPONENTS_SOCKETS_FOLDER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "state.", "lock.acme", "nameresolution.acme", "state.../acme", "state.a/b"})
    void otherTypesAreLeftAlone(String type) {
        assertThat(source(folder).find(type)).isNull();
        assertThat(source(folder).requirement(type)).isNull();
    }

    @Test
    void theSocketOfATypeIsFoundInAnyCaseAndWithAnyExtension() throws IOException {
        Path socket = Files.createFile(folder.resolve("Acme-Store.socket"));
        assertThat(new SocketFolder(folder).socket("acme-store")).isEqualTo(socket);
        assertThat(new SocketFolder(folder).socket("other")).isEqualTo(folder.resolve("other.sock"));
    }

    private static PluggableComponentSource source(Path folder) {
        return new PluggableComponentSource(new SocketFolder(folder));
    }
}
