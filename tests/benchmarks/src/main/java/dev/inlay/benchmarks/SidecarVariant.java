package dev.inlay.benchmarks;

import dev.inlay.testkit.daprd.Daprd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A sidecar to compare: daprd or Inlay's.
 *
 * @param name the name in the report
 * @param binary the executable, which accepts daprd's flags
 * @param folder the existing folder for its manifests, logs and name resolution file
 * @param redisPort the Redis for the state store; 0 for no state store
 */
record SidecarVariant(String name, Path binary, Path folder, int redisPort) {

    static final String STORE = "statestore";
    static final String KEY = "order";
    static final String CALLER = "caller";
    static final String CALLEE = "orders";

    private static final String CONFIGURATION = """
            apiVersion: dapr.io/v1alpha1
            kind: Configuration
            metadata:
              name: benchmark
            spec:
              tracing:
                samplingRate: "0"
              nameResolution:
                component: sqlite
                version: v1
                configuration:
                  connectionString: "%s"
            """;
    private static final String STATE_STORE = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: %s
            spec:
              type: state.redis
              version: v1
              metadata:
                - name: redisHost
                  value: 127.0.0.1:%d
                - name: actorStateStore
                  value: "true"
            """;

    /**
     * Starts a sidecar with default settings.
     *
     * @param appPort the port of the application; 0 for no application
     */
    Daprd start(String appId, int appPort) {
        return start(builder(appId, appPort).metrics());
    }

    /** Starts a sidecar like {@link #start}, but without metrics, and with additional flags. */
    Daprd startWithoutMetrics(String appId, int appPort, String... flags) {
        Daprd.Builder builder = builder(appId, appPort);
        List.of(flags).forEach(builder::flag);
        return start(builder);
    }

    /** Starts a sidecar without metrics and application, and with the component of this manifest. */
    Daprd startWithComponent(String appId, String manifest) {
        return start(builder(appId, 0).resource(manifest));
    }

    private Daprd.Builder builder(String appId, int appPort) {
        Daprd.Builder builder = Daprd.withAppId(appId)
                .program(binary.toAbsolutePath())
                .configuration(CONFIGURATION.formatted(folder.resolve(name + "-names.db")))
                .flag("--log-level=warn");
        if (redisPort > 0) {
            builder.resource(STATE_STORE.formatted(STORE, redisPort));
        }
        return appPort > 0 ? builder.appPort(appPort) : builder;
    }

    private Daprd start(Daprd.Builder builder) {
        try {
            return builder.start(Files.createTempDirectory(folder, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
