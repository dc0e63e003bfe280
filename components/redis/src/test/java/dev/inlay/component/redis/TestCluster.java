package dev.inlay.component.redis;

import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Redis Cluster of two nodes, each with half of the slots. */
record TestCluster(TestRedis left, TestRedis right) implements AutoCloseable {

    private static final int BUS_OFFSET = 10_000;
    private static final int HALF = SlotHash.SLOT_COUNT / 2;

    static TestCluster start(Path folder) throws IOException {
        TestRedis left = startNode(folder.resolve("left.conf"));
        TestRedis right = startNode(folder.resolve("right.conf"));
        left.commands().clusterAddSlots(IntStream.range(0, HALF).toArray());
        right.commands()
                .clusterAddSlots(IntStream.range(HALF, SlotHash.SLOT_COUNT).toArray());
        left.commands().clusterMeet("127.0.0.1", right.port());
        for (TestRedis node : List.of(left, right)) {
            await("the cluster to form").atMost(Duration.ofSeconds(20)).until(() -> {
                String info = node.commands().clusterInfo();
                return info.contains("cluster_state:ok") && info.contains("cluster_slots_assigned:16384");
            });
        }
        return new TestCluster(left, right);
    }

    private static TestRedis startNode(Path configuration) throws IOException {
        int port = FreePorts.findPair(BUS_OFFSET);
        return TestRedis.startWithStores(port, "cluster-enabled yes", "cluster-config-file " + configuration);
    }

    /** Adds a replica of a node, and waits until both primaries know it as such. */
    TestRedis startReplica(TestRedis primary, Path folder) throws IOException {
        TestRedis replica = startNode(folder.resolve("replica.conf"));
        primary.replicateInMemory();
        replica.replicateInMemory();
        replica.commands().clusterMeet("127.0.0.1", left.port());
        replica.commands().clusterMeet("127.0.0.1", right.port());
        String id = primary.commands().clusterMyId();
        await("the replica to know its primary")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> replica.commands().clusterReplicate(id).equals("OK"));
        primary.awaitReplication(replica);
        await("the primaries to know the replica").atMost(Calls.TIMEOUT).until(() -> Stream.of(left, right)
                .allMatch(node -> node.commands().clusterNodes().contains("slave " + id)));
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
