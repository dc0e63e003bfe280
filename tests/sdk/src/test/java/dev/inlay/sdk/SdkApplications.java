package dev.inlay.sdk;

import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Starts an application with a sidecar for each SDK and protocol, and one with the starter. */
final class SdkApplications {

    /** The API ports of a runtime. */
    record Runtime(String appId, int httpPort, int grpcPort) {}

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final TestRuntimes runtimes;
    private final List<String> apps = new ArrayList<>();
    private final Runtime sidecar;
    private final Runtime embedded;

    /**
     * Waits until all applications respond.
     *
     * @param runtimes starts the processes and closes them
     */
    SdkApplications(TestRuntimes runtimes) throws IOException {
        this.runtimes = runtimes;
        runtimes.addComponent("tick", "bindings.cron", Map.of("schedule", "@every 1s"));
        addComponentsOfClients();
        Daprd client = runtimes.start(runtimes.sidecar("client"));
        sidecar = runtime("client", client);
        EmbeddedApplication application = runtimes.embedded(HelloApplication.class, "embedded");
        embedded = new Runtime("embedded", application.httpPort(), application.grpcPort());
        apps.add("embedded");
        if (Toolchain.hasNode()) {
            Path javascript = Toolchain.javascript();
            start("js-http", "http", javascript, List.of("node", "app.mjs"));
            start("js-grpc", "grpc", javascript, List.of("node", "app.mjs"));
        }
        if (Toolchain.hasPython()) {
            start("py-grpc", "grpc", Toolchain.pythonScripts(), List.of(Toolchain.python(), "app.py"));
        }
        for (String app : apps) {
            await(app).atMost(LIMIT).until(() -> responds(client, app));
        }
    }

    /** The setting {@code counter} changes all the time, because clients cannot write to a configuration store. */
    private void addComponentsOfClients() throws IOException {
        Path keys = runtimes.createFolder("keys");
        Files.write(keys.resolve("aes"), new byte[32]);
        runtimes.addComponent("vault", "crypto.dapr.localstorage", Map.of("path", keys));
        runtimes.addComponent("llm", "conversation.echo", Map.of());
        runtimes.addComponent("files", "bindings.localstorage", Map.of("rootPath", runtimes.createFolder("files")));
        runtimes.addComponent(
                "settings",
                "configuration.redis",
                Map.of("redisHost", runtimes.redis().address()));
        RedisCommands<String, String> redis = runtimes.redis().commands();
        redis.set("colour", "blue||7");
        Disposable changes = Flux.interval(Duration.ofMillis(100))
                .onBackpressureDrop()
                .publishOn(Schedulers.boundedElastic())
                .subscribe(count -> redis.set("counter", String.valueOf(count)));
        runtimes.closeLater(changes::dispose);
    }

    private static boolean responds(Daprd client, String app) {
        String path = "/v1.0/invoke/" + app + "/method/hello";
        return client.send("POST", path, "{\"text\":\"hello\"}", "content-type", "application/json")
                        .statusCode()
                == 200;
    }

    private static Runtime runtime(String appId, Daprd process) {
        return new Runtime(appId, process.httpPort(), process.grpcPort());
    }

    private void start(String appId, String protocol, Path folder, List<String> command) throws IOException {
        int port = FreePorts.find();
        Daprd appSidecar = runtimes.start(runtimes.sidecar(appId).appPort(port).flag("--app-protocol=" + protocol));
        runtimes.closeLater(ScriptProcess.start(
                folder,
                runtimes.createFolder(appId),
                Map.of(
                        "APP_ID", appId,
                        "APP_PORT", port,
                        "PROTOCOL", protocol,
                        "DAPR_API_METHOD_INVOCATION_PROTOCOL", protocol,
                        "DAPR_HTTP_PORT", appSidecar.httpPort(),
                        "DAPR_GRPC_PORT", appSidecar.grpcPort()),
                command));
        apps.add(appId);
    }

    /** Returns a sidecar without an application, for clients. */
    Runtime sidecar() {
        return sidecar;
    }

    /** Returns the runtime of the application with the starter. */
    Runtime embedded() {
        return embedded;
    }

    /** Returns the app ids of all applications. */
    List<String> apps() {
        return apps;
    }
}
