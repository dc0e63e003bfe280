package dev.inlay.sdk;

import dev.inlay.testkit.internal.daprd.ControlPlaneProgram;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts sidecars, daprd processes and applications with the starter. They share a name resolution file, a Redis server for
 * state and events, and a secret store. Everything is closed in the reverse order of its start.
 */
final class TestRuntimes implements AutoCloseable {

    private final Path folder;
    private final EmbeddedRedis redis;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<String> components = new ArrayList<>();

    TestRuntimes(Path folder) throws IOException {
        this.folder = folder;
        this.redis = EmbeddedRedis.start();
        resources.push(redis);
        Files.writeString(folder.resolve("secrets.json"), "{\"greeting\":\"hello\",\"outer\":{\"inner\":\"deep\"}}");
    }

    EmbeddedRedis redis() {
        return redis;
    }

    /** Creates a new folder whose name starts with the given prefix. */
    Path createFolder(String prefix) throws IOException {
        return Files.createTempDirectory(folder, prefix);
    }

    /** Registers a resource to be closed with this instance, and returns it. */
    <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Gives the runtimes that are started from now on another component. */
    void addComponent(String name, String type, Map<String, ?> fields) {
        components.add(component(name, type, fields));
    }

    /** Starts a placement service, and returns its address. */
    String startPlacement(Path program) throws IOException {
        int port = FreePorts.find();
        closeLater(ControlPlaneProgram.placement(
                program, port, createFolder("placement").resolve("placement.log")));
        return "127.0.0.1:" + port;
    }

    private static String component(String name, String type, Map<String, ?> fields) {
        StringBuilder metadata = new StringBuilder();
        fields.forEach((field, value) -> metadata.append("  - {name: %s, value: \"%s\"}\n".formatted(field, value)));
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: %s
                spec:
                  type: %s
                  version: v1
                  metadata:
                """.formatted(name, type) + metadata;
    }

    /** An event that an application does not accept is delivered three times. */
    private static String resiliency() {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata:
                  name: policies
                spec:
                  policies:
                    retries:
                      twice:
                        policy: constant
                        duration: 100ms
                        maxRetries: 2
                  targets:
                    components:
                      pubsub:
                        inbound:
                          retry: twice
                """;
    }

    private List<String> resources() {
        List<String> all = new ArrayList<>(List.of(
                component("statestore", "state.redis", Map.of("redisHost", redis.address(), "actorStateStore", true)),
                component("pubsub", "pubsub.redis", Map.of("redisHost", redis.address())),
                component("secrets", "secretstores.local.file", Map.of("secretsFile", folder.resolve("secrets.json"))),
                resiliency()));
        all.addAll(components);
        return all;
    }

    private String configuration() {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata:
                  name: test
                spec:
                  nameResolution:
                    component: sqlite
                    version: v1
                    configuration:
                      connectionString: %s
                """.formatted(folder.resolve("registry.db"));
    }

    /** Returns a builder for an Inlay sidecar, to be passed to {@link #start}. */
    Daprd.Builder sidecar(String appId) {
        return daprd(appId).program(Toolchain.sidecar());
    }

    /** Returns a builder for daprd, to be passed to {@link #start}. */
    Daprd.Builder daprd(String appId) {
        Daprd.Builder daprd = Daprd.withAppId(appId).configuration(configuration());
        resources().forEach(daprd::resource);
        return daprd;
    }

    Daprd start(Daprd.Builder builder) throws IOException {
        return closeLater(builder.start(createFolder("runtime")));
    }

    /** Starts an application with the starter, which serves Dapr's API itself. */
    EmbeddedApplication embedded(Class<?> application, String appId, String... properties) throws IOException {
        Path applicationFolder = createFolder("embedded");
        Path manifests =
                Files.writeString(applicationFolder.resolve("resources.yaml"), String.join("---\n", resources()));
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + appId,
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--spring.main.web-application-type=reactive",
                "--spring.main.register-shutdown-hook=false",
                "--inlay.isolated=false",
                "--HOME=" + applicationFolder,
                "--inlay.resources-paths=" + manifests,
                "--inlay.config-paths="
                        + Files.writeString(applicationFolder.resolve("configuration.yaml"), configuration()),
                "--inlay.api.enabled=true",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=0",
                "--inlay.internal-grpc-port=0"));
        for (String property : properties) {
            // Spring would join the values of a property that is given twice.
            arguments.removeIf(other -> other.startsWith(property.substring(0, property.indexOf('=') + 1)));
            arguments.add(property);
        }
        ConfigurableApplicationContext context =
                new SpringApplicationBuilder(application).run(arguments.toArray(String[]::new));
        return closeLater(new EmbeddedApplication(context));
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }
}
