package dev.inlay.wire;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ResourceLoader;
import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.endpoint.CallLogging;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.testkit.internal.wire.EchoApplication;
import dev.inlay.testkit.internal.wire.ProcessTarget;
import dev.inlay.testkit.internal.wire.WireSetup;
import dev.inlay.testkit.internal.wire.WireTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.netty.resources.LoopResources;

/** An Inlay runtime in the process of the test, with its HTTP API and an application. */
final class InlayTarget implements WireTarget {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String APP_ID = "app";

    private final EchoApplication application;
    private final LoopResources loops = LoopResources.create("wire");
    private final HttpAppChannel channel;
    private final ManagedRuntime runtime;
    private final HttpApiServer server;

    /** Starts a runtime that calls its application over HTTP, as a sidecar does. */
    InlayTarget(Path folder, WireSetup setup) throws IOException {
        this(folder, setup, null);
    }

    /** @param embeddedApplication an application in this process; null to call one over HTTP */
    InlayTarget(Path folder, WireSetup setup, @Nullable AppChannel embeddedApplication) throws IOException {
        this.application = new EchoApplication(setup.actorTypes());
        URI address = URI.create("http://127.0.0.1:" + application.address().getPort());
        this.channel = new HttpAppChannel(() -> address);
        this.runtime = new RuntimeBuilder(RuntimeOptions.of(APP_ID)
                        .withHostAddress("127.0.0.1")
                        .withResourcesPaths(List.of(ProcessTarget.writeResources(setup, folder))))
                .defaultNameResolver(ComponentManifest.of(
                        "names",
                        "nameresolution.sqlite",
                        "v1",
                        Map.of("connectionString", "file:" + folder.resolve("names.db")),
                        ResourceSource.of("the test")))
                .placement(ServiceAddresses.parse(setup.placementAddress()))
                .scheduler(ServiceAddresses.parse(setup.schedulerAddress()))
                .appConnection(new RuntimeMetadata.AppConnection(address.getPort(), "http", "127.0.0.1", 0, null))
                .build();
        runtime.start().block(LIMIT);
        runtime.serve(embeddedApplication == null ? channel : embeddedApplication)
                .block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        this.server = server(configuration(folder, setup), setup);
        server.start().block(LIMIT);
    }

    private static ConfigurationManifest configuration(Path folder, WireSetup setup) throws IOException {
        String file = setup.configuration();
        return file == null
                ? ConfigurationManifest.EMPTY
                : ConfigurationManifest.of(new ResourceLoader(new AppIdentity(APP_ID, ""))
                        .load(List.of(ProcessTarget.copy(file, folder, folder.resolve("config")))));
    }

    private HttpApiServer server(ConfigurationManifest configuration, WireSetup setup) {
        ApiOptions defaults = ApiOptions.defaults();
        ApiOptions options = new ApiOptions(
                defaults.listenAddresses(),
                0,
                0,
                setup.publicPort() ? 0 : null,
                "127.0.0.1",
                null,
                setup.apiToken(),
                setup.allowedOrigins(),
                setup.maxBodySize() == 0 ? defaults.maxBodySize() : setup.maxBodySize(),
                defaults.readBufferSize(),
                false);
        return HttpApiServer.builder(runtime.api(() -> {}), options, loops)
                .rules(ApiRules.of(configuration))
                .logging(CallLogging.of(configuration))
                .build();
    }

    @Override
    public InetSocketAddress api() {
        return (InetSocketAddress) server.addresses().get(0);
    }

    @Override
    public InetSocketAddress publicPort() {
        return (InetSocketAddress) Objects.requireNonNull(server.publicAddress(), "no public port");
    }

    @Override
    public Map<String, String> variables() {
        return Map.of("appPort", String.valueOf(application.address().getPort()));
    }

    @Override
    public void close() {
        server.stop(Duration.ofSeconds(5)).block(LIMIT);
        runtime.stop().block(LIMIT);
        channel.close().block(LIMIT);
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
        application.close();
    }
}
