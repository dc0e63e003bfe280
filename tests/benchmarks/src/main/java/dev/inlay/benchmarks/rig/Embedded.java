package dev.inlay.benchmarks.rig;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Starts the runtime in this JVM, without Spring. Like the raw clients, it has neither metrics nor tracing. */
public final class Embedded {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private Embedded() {}

    /** Starts a runtime with the manifests of a folder. */
    public static ManagedRuntime start(String appId, String manifests) {
        return start(RuntimeOptions.of(appId).withResourcesPaths(List.of(Path.of(manifests))));
    }

    public static ManagedRuntime start(RuntimeOptions options) {
        ManagedRuntime runtime = new RuntimeBuilder(options.withHostAddress("127.0.0.1")).build();
        runtime.start().block(LIMIT);
        return runtime;
    }

    /** Makes a runtime pass calls and events to an application. */
    public static void serve(ManagedRuntime runtime, AppChannel application) {
        runtime.serve(application).block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
    }

    /** Returns a response with JSON. */
    public static InvokeResponse response(int status, byte[] json) {
        return new InvokeResponse(status, MessageHeaders.of("content-type", "application/json"), MessageBody.of(json));
    }
}
