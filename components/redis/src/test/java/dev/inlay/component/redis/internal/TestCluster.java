package dev.inlay.component.redis.internal;

import dev.inlay.testkit.internal.server.RedisNodes;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Redis Cluster of two nodes, each with half of the slots. */
record TestCluster(TestRedis left, TestRedis right) implements AutoCloseable {

    private static final int HALF = SlotHash.SLOT_COUNT / 2;

    static TestCluster start(Path folder) throws IOException {
        TestRedis left = startNode(folder.resolve("left.conf"));
        TestRedis right = startNode(folder.resolve("right.conf"));
        RedisNodes.formCluster(left, right);
        return new TestCluster(left, right);
    }

    private static TestRedis startNode(Path configuration) throws IOException {
        return RedisNodes.start(configuration, TestRedis::startWithStores);
    }

    /** Adds a replica of a node, and waits until both primaries know it as such. */
    TestRedis startReplica(TestRedis primary, Path folder) throws IOException {
        TestRedis replica = startNode(folder.resolve("replica.conf"));
        RedisNodes.addReplica(replica, primary, List.of(left, right));
        return replica;
    }

    TestRedis nodeOf(String key) {
        return PlannedTransaction.slotOf(key) < HALF ? left : right;
    }

    @Override
    public void close() throws IOException {
        left.close();
        right.close();
    }
}
