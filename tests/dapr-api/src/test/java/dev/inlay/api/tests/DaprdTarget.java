package dev.inlay.api.tests;

import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A daprd process with the components that the tests use. The test is skipped unless the environment variable DAPR_BIN
 * is set to the path of daprd.
 */
final class DaprdTarget implements ApiTarget {

    private static final String COMPONENT = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: %s
            spec:
              type: %s
              version: v1
              metadata:
                - name: %s
                  value: "%s"
            """;
    private static final String CONFIGURATION = """
            apiVersion: dapr.io/v1alpha1
            kind: Configuration
            metadata:
              name: test
            spec:
              nameResolution:
                component: sqlite
                configuration:
                  connectionString: "%s"
            """;

    private final Daprd daprd;

    private DaprdTarget(Daprd daprd) {
        this.daprd = daprd;
    }

    /**
     * Starts daprd and waits until it is healthy.
     *
     * @param stores the types of the state stores by name; if empty, daprd has no components at all
     * @param flags additional command line flags
     */
    static DaprdTarget start(
            String appId, Path folder, Map<String, String> stores, Map<String, String> environment, String... flags) {
        Daprd.Builder builder =
                Daprd.withAppId(appId).configuration(CONFIGURATION.formatted(folder.resolve("names.db")));
        stores.forEach((name, type) ->
                builder.resource(COMPONENT.formatted(name, type, "connectionString", folder.resolve(name + ".db"))));
        environment.forEach(builder::environment);
        for (String flag : flags) {
            builder.flag(flag);
        }
        try {
            if (!stores.isEmpty()) {
                Path file = Files.writeString(folder.resolve("secrets.json"), "{\"one\":\"1\",\"two\":{\"a\":\"b\"}}");
                builder.resource(COMPONENT.formatted("secrets", "secretstores.local.file", "secretsFile", file));
            }
            return new DaprdTarget(builder.start(Files.createDirectories(folder.resolve(appId))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int internalPort() {
        return daprd.internalPort();
    }

    @Override
    public int grpcPort() {
        return daprd.grpcPort();
    }

    @Override
    public void close() {
        daprd.close();
    }
}
