package dev.inlay.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A folder with the launcher of the repository, and empty files that it takes for a finished build. */
public final class FakeCheckout {

    private FakeCheckout() {}

    public static Path create(Path root) throws IOException {
        for (String script : List.of("inlay", "cli/src/main/launcher/launcher.sh", "cli/src/main/checkout/build.sh")) {
            write(root.resolve(script), Files.readString(Path.of("..", script)));
        }
        for (String built : List.of(
                "cli/target/inlay-cli.jar",
                "cli/target/inlay-cli.inputs",
                "control-plane/target/inlay-control-plane.jar",
                "control-plane/target/inlay-control-plane.inputs",
                "sidecar/target/inlay-sidecar.jar",
                "sidecar/target/inlay-sidecar.inputs",
                "sidecar/target/inlay-sidecar.jsa",
                "order-service/target/order-service.jar",
                "client-service/target/client-service.jar",
                "control-plane/target/bin/control-plane",
                "sidecar/target/bin/daprd")) {
            write(root.resolve(built), "");
        }
        for (String program : List.of("cli", "order-service", "client-service", "control-plane", "sidecar")) {
            write(root.resolve(program + "/target/inlay-build.stamp"), "");
        }
        return root;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
