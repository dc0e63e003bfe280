package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Runtimes on the loopback interface, which are stopped together. */
final class TestRuntimes implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<ManagedRuntime> all = new ArrayList<>();

    static RuntimeOptions options(String appId) {
        return RuntimeOptions.of(appId).withHostAddress("127.0.0.1").withGracePeriod(Duration.ofSeconds(1));
    }

    static ComponentManifest manifest(String name, String type, Map<String, String> metadata) {
        return ComponentManifest.of(name, type, "v1", metadata, ResourceSource.of("the test"));
    }

    static InvokeResponse ok(String body) {
        return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(body.getBytes(UTF_8)));
    }

    ManagedRuntime build(InlayRuntimes.Builder builder) {
        ManagedRuntime runtime = ManagedRuntime.of(builder.build());
        all.add(runtime);
        return runtime;
    }

    /** @param actorType the one that the application hosts; empty for none */
    ManagedRuntime start(InlayRuntimes.Builder builder, String actorType, AppChannel application) {
        ManagedRuntime runtime = build(builder);
        String configuration = actorType.isEmpty() ? "{}" : "{\"entities\":[\"" + actorType + "\"]}";
        runtime.start()
                .then(runtime.serve(request -> request.method().endsWith("dapr/config")
                        ? Mono.just(ok(configuration))
                        : request.method().endsWith("dapr/subscribe")
                                ? Mono.just(ok("[]"))
                                : application.invoke(request)))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }

    void stop(ManagedRuntime runtime) {
        all.remove(runtime);
        runtime.stop().block(LIMIT);
    }

    @Override
    public void close() {
        Mono.when(all.stream().map(ManagedRuntime::stop).toList()).block(LIMIT);
    }
}
