package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Java runtime of the images, which {@code images/java.sh} makes, has all modules that the programs refer to. */
class ImageModulesTests {

    @Test
    void imagesHaveTheModulesOfTheSidecar() throws IOException {
        Path jar = BuildArtifacts.sidecarJar();
        try (Stream<Path> modules = Files.list(jar.resolveSibling("modules"))) {
            assertThatImagesHaveModulesOf(Stream.concat(Stream.of(jar), modules)
                    .map(Path::toString)
                    .filter(file -> file.endsWith(".jar"))
                    .toArray(String[]::new));
        }
    }

    @Test
    void imagesHaveTheModulesOfTheControlPlane() throws IOException {
        assertThatImagesHaveModulesOf(BuildArtifacts.controlPlaneJar().toString());
    }

    @Test
    void imagesHaveTheModulesOfTheSamples() throws IOException {
        Path jar = ExtractedJars.of(BuildArtifacts.orderService());
        try (Stream<Path> files = Files.walk(jar.getParent())) {
            assertThatImagesHaveModulesOf(files.map(Path::toString)
                    .filter(file -> file.endsWith(".jar"))
                    .toArray(String[]::new));
        }
    }

    private static void assertThatImagesHaveModulesOf(String... jars) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("--print-module-deps", "--ignore-missing-deps", "--multi-release=17"));
        arguments.addAll(List.of(jars));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status =
                ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(status).as(output.toString()).isZero();
        String modules = output.toString().lines().reduce("", (previous, line) -> line);

        assertThat(Files.readString(BuildArtifacts.runtimeScript()).split("[^a-z.]+"))
                .contains(modules.split(","));
    }
}
