package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The manifests that all contenders share. */
public final class Manifests {

    /** The name of the state store, which also keeps actors. */
    public static final String STORE = "statestore";

    /** The name of the broker. */
    public static final String PUBSUB = "pubsub";

    /** The connections of each contender to PostgreSQL. */
    public static final int CONNECTIONS = 8;

    /** The entries that a stream on Redis keeps. Without a limit, the events of a run would fill the memory. */
    public static final int STREAM_LENGTH = 10_000;

    private static final String FOR_ACTORS = "{name: actorStateStore, value: \"true\"}";

    private Manifests() {}

    public static String store(Redis redis) {
        return component(STORE, "state.redis", "v1", host(redis), FOR_ACTORS);
    }

    public static String store(Postgres postgres) {
        return component(
                STORE,
                "state.postgresql",
                "v2",
                field("connectionString", postgres.url()),
                field("maxConns", CONNECTIONS),
                FOR_ACTORS);
    }

    public static String pubsub(Redis redis) {
        return component(PUBSUB, "pubsub.redis", "v1", host(redis), field("maxLenApprox", STREAM_LENGTH));
    }

    /** @param poolSize the most connections of daprd; Inlay has no pool */
    public static String pubsub(Redis redis, int poolSize) {
        return component(PUBSUB, "pubsub.redis", "v1", host(redis), field("poolSize", poolSize));
    }

    public static String pubsub(KafkaServer kafka) {
        return component(PUBSUB, "pubsub.kafka", "v1", field("brokers", kafka.address()), field("authType", "none"));
    }

    /**
     * A Configuration with which applications find each other through a file.
     *
     * @param zipkin where the spans of all calls go; null for no tracing
     */
    public static String configuration(Path names, @Nullable String zipkin) {
        String tracing = zipkin == null
                ? "{samplingRate: \"0\"}"
                : "{samplingRate: \"1\", zipkin: {endpointAddress: \"" + zipkin + "\"}}";
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: benchmark}
                spec:
                  tracing: %s
                  nameResolution: {component: sqlite, version: v1, configuration: {connectionString: "%s"}}
                """.formatted(tracing, names);
    }

    private static String host(Redis redis) {
        return field("redisHost", "127.0.0.1:" + redis.port());
    }

    private static String field(String name, Object value) {
        return "{name: " + name + ", value: \"" + value + "\"}";
    }

    private static String component(String name, String type, String version, String... fields) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: %s}
                spec: {type: %s, version: %s, initTimeout: 60s, metadata: [%s]}
                """.formatted(name, type, version, String.join(", ", fields));
    }
}
