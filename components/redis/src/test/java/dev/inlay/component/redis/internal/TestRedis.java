package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** A real redis-server, and stores that keep their state there. */
final class TestRedis extends EmbeddedRedis {

    private TestRedis(int port, String... settings) throws IOException {
        super(port, settings);
    }

    static TestRedis startWithStores(String... settings) throws IOException {
        return startWithStores(FreePorts.find(), settings);
    }

    static TestRedis startWithStores(int port, String... settings) throws IOException {
        return new TestRedis(port, settings);
    }

    /** Starts a replica of this server, and waits until it follows. */
    TestRedis startReplica() throws IOException {
        return startReplica(port());
    }

    /** The same for a replica that reaches this server on another port. */
    TestRedis startReplica(int port) throws IOException {
        TestRedis replica = startWithStores();
        RedisNodes.replicateInMemory(this, replica);
        replica.commands().replicaof("127.0.0.1", port);
        awaitReplication(replica);
        return replica;
    }

    /** Waits until a replica follows this server, and has all that was written so far. */
    void awaitReplication(TestRedis replica) {
        RedisNodes.awaitReplication(this, replica);
    }

    /** A store that is not initialised, made as the runtime makes it: from metadata, checked against the fields. */
    static StateStore store(Map<String, String> metadata) {
        return store(new RedisStateStoreFactory(), metadata);
    }

    static StateStore store(RedisStateStoreFactory factory, Map<String, String> metadata) {
        return factory.create(context(factory, metadata));
    }

    static ComponentContext context(RedisStateStoreFactory factory, Map<String, String> metadata) {
        return TestManifest.of(factory).named("statestore").with(metadata).context();
    }

    StateStore store() {
        return store(Map.of("redisHost", address()));
    }

    StateStore store(String field, String value) {
        Map<String, String> metadata = new HashMap<>(Map.of("redisHost", address()));
        metadata.put(field, value);
        return store(metadata);
    }

    /** How often a key was written since it is there, which the end of its version tells. */
    long writes(String key) {
        String version = commands().hget(key, "version");
        return version == null ? 0 : Long.parseLong(version) % PlannedWrite.START_STEP;
    }

    /** How many clients are connected now besides the one that asks. */
    long clients() {
        return commands().clientList().lines().count() - 1;
    }
}
