package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The samples in a folder of their own, with the template of the repository, a free port, and the launcher script. */
final class SampleProject {

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

    /** Programs start with a temporary home folder, but a build must use the existing Maven installation. */
    static final String MAVEN_HOME =
            Objects.requireNonNullElse(System.getenv("MAVEN_USER_HOME"), System.getProperty("user.home") + "/.m2");

    private SampleProject() {}

    /** The launcher script of the repository with arguments. */
    static Program.Builder launcher(Object... arguments) {
        return Program.command(Stream.concat(Stream.of(BuildArtifacts.launcher()), Stream.of(arguments))
                        .map(Object::toString)
                        .toList())
                .with("MAVEN_USER_HOME", MAVEN_HOME);
    }

    /** Builds the programs that are missing or outdated, which the launcher would do while a test waits for something else. */
    static void buildPrograms(Path home) {
        String script =
                BuildArtifacts.root().resolve("cli/src/main/checkout/build.sh").toString();
        try (Program build = Program.command(
                        List.of("sh", script, "cli", "control-plane", "sidecar", "order-service", "client-service"))
                .with("MAVEN_USER_HOME", MAVEN_HOME)
                .start(home)) {
            assertThat(build.awaitExit(BUILD_TIMEOUT)).as(build::output).isZero();
        }
    }

    /**
     * Creates the folder.
     *
     * @param port the port of order-service
     */
    static Path create(Path folder, int port) throws IOException {
        link(folder.resolve("inlay"), BuildArtifacts.launcher());
        link(folder.resolve("order-service/target/order-service.jar"), BuildArtifacts.orderService());
        link(folder.resolve("client-service/target/client-service.jar"), BuildArtifacts.clientService());
        String runFile = Files.readString(BuildArtifacts.runFile());
        assertThat(runFile).contains("appPort: 3000");
        Files.writeString(folder.resolve("inlay.yaml"), runFile.replace("appPort: 3000", "appPort: " + port));
        return folder;
    }

    /** Makes the services of the folder start with half the CPU time. */
    static void useOnlyTheFirstCompiler(Path folder) throws IOException {
        Path runFile = folder.resolve("inlay.yaml");
        Files.writeString(
                runFile, Files.readString(runFile).replace("\"-jar\"", "\"-XX:TieredStopAtLevel=1\", \"-jar\""));
    }

    private static void link(Path link, Path target) throws IOException {
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, target);
    }
}
