package dev.inlay.spring;

import dev.inlay.internal.network.ApiServers;
import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.spring.apps.EmbeddedEchoApplication;
import dev.inlay.testkit.internal.wire.HttpWireKit;
import dev.inlay.testkit.internal.wire.ProcessTarget;
import dev.inlay.testkit.internal.wire.WireSetup;
import dev.inlay.testkit.internal.wire.WireTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** The HTTP API of an application with the starter complies with the wire tests. */
class EmbeddedApiWireTests extends HttpWireKit {

    @TempDir
    private Path folder;

    @Override
    protected boolean hasCryptography() {
        return true;
    }

    @Override
    protected WireTarget start(WireSetup setup) throws IOException {
        Path targetFolder = Files.createTempDirectory(folder, "embedded");
        ApplicationLauncher launcher = new ApplicationLauncher(targetFolder);
        return new Target(
                launcher,
                launcher.start(
                        EmbeddedEchoApplication.class,
                        "app",
                        WebApplicationType.REACTIVE,
                        properties(setup, targetFolder).toArray(String[]::new)));
    }

    private static List<String> properties(WireSetup setup, Path folder) throws IOException {
        List<String> properties = new ArrayList<>(List.of(
                "--inlay.api.enabled=true",
                "--inlay.state.embedded=false",
                "--inlay.pubsub.embedded=false",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=0",
                "--inlay.internal-grpc-port=0",
                "--inlay.api.allowed-origins=" + setup.allowedOrigins(),
                "--scheduler=" + setup.schedulerAddress(),
                "--placement=" + setup.placementAddress(),
                "--actors=" + String.join(",", setup.actorTypes()),
                "--inlay.resources-paths=" + ProcessTarget.writeResources(setup, folder)));
        String configuration = setup.configuration();
        if (configuration != null) {
            properties.add(
                    "--inlay.config-paths=" + ProcessTarget.copy(configuration, folder, folder.resolve("config")));
        }
        if (setup.apiToken() != null) {
            properties.add("--inlay.api.token=" + setup.apiToken());
        }
        if (setup.maxBodySize() > 0) {
            properties.add("--inlay.max-body-size=" + setup.maxBodySize() + "B");
        }
        if (setup.publicPort()) {
            properties.add("--inlay.api.public-port=0");
        }
        return properties;
    }

    private record Target(ApplicationLauncher launcher, ConfigurableApplicationContext application)
            implements WireTarget {

        private ApiServers heads() {
            return application.getBean(ApiServers.class);
        }

        @Override
        public InetSocketAddress api() {
            return (InetSocketAddress) heads().httpAddresses().get(0);
        }

        @Override
        public InetSocketAddress publicPort() {
            SocketAddress address = heads().publicAddress();
            if (address == null) {
                throw new IllegalStateException("no public port");
            }
            return (InetSocketAddress) address;
        }

        @Override
        public Map<String, String> variables() {
            return Map.of("appPort", application.getEnvironment().getRequiredProperty("local.server.port"));
        }

        @Override
        public void close() {
            launcher.close();
        }
    }
}
