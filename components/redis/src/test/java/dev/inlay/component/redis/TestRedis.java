package dev.inlay.component.redis;

import static org.awaitility.Awaitility.await;

import dev.inlay.component.ComponentContext;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.time.Duration;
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
        replicateInMemory();
        replica.replicateInMemory();
        replica.commands().replicaof("127.0.0.1", port);
        awaitReplication(replica);
        return replica;
    }

    /** A dump file would be loaded by the servers of other tests. */
    void replicateInMemory() {
        commands().configSet("repl-diskless-sync", "yes");
        commands().configSet("repl-diskless-sync-delay", "0");
        commands().configSet("repl-diskless-load", "swapdb");
    }

    /** Waits until a replica follows this server, and has all that was written so far. */
    void awaitReplication(TestRedis replica) {
        long written = offset();
        await("replication")
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> commands().info("replication").contains("state=online")
                        && replica.commands().info("replication").contains("master_link_status:up")
                        && replica.offset() >= written);
    }

    private long offset() {
        return Long.parseLong(commands().info("replication").replaceFirst("(?s).*master_repl_offset:(\\d+).*", "$1"));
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
