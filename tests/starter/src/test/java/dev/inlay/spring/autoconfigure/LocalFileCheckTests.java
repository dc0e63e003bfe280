package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.mock.env.MockEnvironment;

class LocalFileCheckTests {

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void everyPlatformOfSpringBootIsRecognized(CloudPlatform platform, @TempDir Path root) {
        environment.setProperty("spring.main.cloud-platform", platform.name());

        assertThat(LocalFileCheck.place(environment, root)).isEqualTo("on the platform " + platform);
    }

    @ParameterizedTest
    @CsvSource({
        ".dockerenv, '', true",
        "run/.containerenv, '', true",
        "proc/self/mounts, overlay / overlay rw 0 0, true",
        "proc/self/mounts, overlay /var/lib/docker/merged overlay rw 0 0, false"
    })
    void aContainerButNotItsHostIsRecognizedByItsFiles(
            String file, String content, boolean isContainer, @TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), content);

        assertThat(LocalFileCheck.place(environment, root)).isEqualTo(isContainer ? "in a container" : null);
    }

    @Test
    void aContainerWithoutSuchFilesIsRecognizedByTheVariablesOfItsPlatform(@TempDir Path root) {
        environment.setProperty("spring.main.cloud-platform", "none");
        assertThat(LocalFileCheck.place(environment, root)).isNull();

        environment.setProperty("K_SERVICE", "shop");
        assertThat(LocalFileCheck.place(environment, root)).isEqualTo("in a container");
    }
}
