package dev.inlay.sidecar;

import dev.inlay.process.internal.flag.InvalidFlagException;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.sidecar.flag.DaprdFlags;
import dev.inlay.sidecar.life.RunControl;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sidecars in the process of the test, on free ports of the loopback interface. */
final class TestRuns {

    private TestRuns() {}

    /**
     * Creates a sidecar with the app id {@code orders}. It finds applications in a file, so that the test needs no network.
     *
     * @param resources the folder with its manifests
     * @param requests receives what the sidecar asks of its process: {@code shutdown}, {@code exit}, {@code restart}
     * @param flags further flags
     */
    static SidecarRun create(Path resources, Consumer<String> requests, String... flags) throws IOException {
        Files.writeString(resources.resolve("config.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec:
                  nameResolution:
                    component: sqlite
                    version: v1
                    configuration: {connectionString: "%s"}
                """.formatted(resources.resolve("registry.db")));
        List<String> arguments = new ArrayList<>(List.of(
                "--app-id=orders",
                "--dapr-listen-addresses=127.0.0.1",
                "--dapr-http-port=0",
                "--dapr-grpc-port=0",
                "--enable-metrics=false",
                "--resources-path=" + resources));
        arguments.addAll(List.of(flags));
        UnaryOperator<@Nullable String> environment = name -> "DAPR_HOST_IP".equals(name) ? "127.0.0.1" : null;
        try {
            ParsedFlags parsed = DaprdFlags.parse(arguments);
            SidecarOptions options = new SidecarOptionsReader(parsed, MessageSizes.of(parsed), environment).read();
            return new SidecarRun(options, environment, new Control(requests), null, TimeSource.system());
        } catch (InvalidFlagException e) {
            throw new AssertionError(e);
        }
    }

    private record Control(Consumer<String> requests) implements RunControl {

        @Override
        public void shutDown() {
            requests.accept("shutdown");
        }

        @Override
        public void exit() {
            requests.accept("exit");
        }

        @Override
        public void restart() {
            requests.accept("restart");
        }
    }
}
