package dev.inlay.smoke;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Files that the build creates, and other files of the repository. */
final class BuildArtifacts {

    private static final Path ROOT = Path.of(Objects.requireNonNull(
            System.getProperty("inlay.root"), "Set -Dinlay.root to the root folder of the repository."));

    private BuildArtifacts() {}

    static Path root() {
        return ROOT;
    }

    /** The archive with the programs and the charts. */
    static Path archive() {
        return artifact("distribution/target/inlay-" + System.getProperty("inlay.version") + ".tar.gz");
    }

    static Path orderService() {
        return artifact("order-service/target/order-service.jar");
    }

    static Path clientService() {
        return artifact("client-service/target/client-service.jar");
    }

    static Path commandLine() {
        return artifact("cli/target/inlay-cli.jar");
    }

    static Path sidecarJar() {
        return artifact("sidecar/target/inlay-sidecar.jar");
    }

    static Path controlPlaneJar() {
        return artifact("control-plane/target/inlay-control-plane.jar");
    }

    /** The script that makes the Java runtime of the images. */
    static Path runtimeScript() {
        return artifact("images/java.sh");
    }

    /** The start script of the sidecar. */
    static Path sidecar() {
        return artifact("sidecar/target/bin/daprd");
    }

    /** The start script of the placement service. */
    static Path placement() {
        return artifact("control-plane/target/bin/placement");
    }

    /** The start script of the scheduler. */
    static Path scheduler() {
        return artifact("control-plane/target/bin/scheduler");
    }

    /** The start script of the command line interface, which builds missing artifacts. */
    static Path launcher() {
        return ROOT.resolve("inlay");
    }

    /** The run file that starts the sample services. */
    static Path runFile() {
        return ROOT.resolve("inlay.yaml");
    }

    /** The Java executable that runs the tests. */
    static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    private static Path artifact(String path) {
        Path file = ROOT.resolve(path);
        if (!Files.isRegularFile(file)) {
            throw new IllegalStateException(file + " does not exist. Run ./mvnw package -DskipTests to build it.");
        }
        return file;
    }
}
