package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.mock.env.MockEnvironment;

class DeploymentTests {

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void everyPlatformOfSpringBootIsRecognized(CloudPlatform platform, @TempDir Path root) {
        environment.setProperty("spring.main.cloud-platform", platform.name());

        assertThat(Deployment.of(environment, root, false).place()).isEqualTo("on the platform " + platform);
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

        assertThat(Deployment.of(environment, root, false).place()).isEqualTo(isContainer ? "in a container" : null);
    }

    @Test
    void aContainerWithoutSuchFilesIsRecognizedByTheVariablesOfItsPlatform(@TempDir Path root) {
        environment.setProperty("spring.main.cloud-platform", "none");
        assertThat(Deployment.of(environment, root, false).place()).isNull();

        environment.setProperty("K_SERVICE", "shop");
        assertThat(Deployment.of(environment, root, false).place()).isEqualTo("in a container");
    }

    @Test
    void aBuildToolIsDevelopmentInAContainerButNotOnAPlatform(@TempDir Path root) throws IOException {
        Files.createFile(root.resolve(".dockerenv"));
        assertThat(Deployment.of(environment, root, true)).isEqualTo(new Deployment(true, null));

        environment.setProperty("K_SERVICE", "shop");
        assertThat(Deployment.of(environment, root, true)).isEqualTo(new Deployment(false, "in a container"));

        environment.setProperty("inlay.development", "true");
        assertThat(Deployment.of(environment, root, false)).isEqualTo(new Deployment(true, null));
    }

    @ParameterizedTest
    @CsvSource({
        "my shop/target/classes, my shop/pom.xml, true",
        "shop/build/classes/java/main, shop/build.gradle.kts, true",
        "shop/out/production/classes, shop/build.gradle, true",
        "app/classes, src/pom.xml, false",
        "workspace/BOOT-INF/classes, workspace/META-INF/maven/pom.xml, false"
    })
    void theClassesOfAProjectAreToldFromThoseOfAnImage(
            String classes, String buildFile, boolean isProject, @TempDir Path root) throws IOException {
        Path folder = Files.createDirectories(root.resolve(classes));
        Files.createDirectories(root.resolve(buildFile).getParent());
        Files.createFile(root.resolve(buildFile));

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            assertThat(Deployment.hasClassesOfProject(loader)).isEqualTo(isProject);
        }
    }

    @Test
    void theTrainingRunInTheBuildOfAnImageIsNoDeployment(@TempDir Path root) throws IOException {
        Files.createFile(root.resolve(".dockerenv"));
        // The class reads the property once, and must not end this JVM.
        var unused = new DefaultLifecycleProcessor();
        SpringProperties.setProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME, "onRefresh");
        try {
            assertThat(Deployment.of(environment, root, false)).isEqualTo(new Deployment(true, null));
        } finally {
            SpringProperties.setProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME, null);
        }
    }
}
