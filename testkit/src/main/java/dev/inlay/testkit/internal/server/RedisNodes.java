package dev.inlay.testkit.internal.server;

import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Makes a Redis Cluster of servers, or a primary with a replica. Methods block until the servers are ready. */
public final class RedisNodes {

    /** A node of a cluster also listens this far above its port. */
    private static final int BUS_OFFSET = 10_000;

    private static final String HOST = "127.0.0.1";

    private RedisNodes() {}

    /** Starts a server on a port, with lines of {@code redis.conf}. */
    @FunctionalInterface
    public interface Starter<T extends EmbeddedRedis> {

        /** Returns the running server. */
        T start(int port, String... settings) throws IOException;
    }

    /** Starts a node that belongs to no cluster yet, and writes its cluster configuration to this file. */
    public static <T extends EmbeddedRedis> T start(Path configuration, Starter<T> starter) throws IOException {
        return starter.start(
                FreePorts.findPair(BUS_OFFSET),
                "cluster-enabled yes",
                "cluster-config-file " + configuration,
                // A node that has met no other node does not know its own address.
                "cluster-announce-ip " + HOST);
    }

    /** Makes one cluster of new nodes. Each node gets an equal range of the slots, in the order of the arguments. */
    public static void formCluster(EmbeddedRedis... primaries) {
        for (int i = 0; i < primaries.length; i++) {
            int from = SlotHash.SLOT_COUNT * i / primaries.length;
            int to = SlotHash.SLOT_COUNT * (i + 1) / primaries.length;
            primaries[i].commands().clusterAddSlots(IntStream.range(from, to).toArray());
            if (i > 0) {
                primaries[0].commands().clusterMeet(HOST, primaries[i].port());
            }
        }
        for (EmbeddedRedis primary : primaries) {
            awaitCluster(primary);
        }
    }

    /** Makes a new node the replica of a primary, and waits until all primaries of the cluster know the replica. */
    public static void addReplica(EmbeddedRedis replica, EmbeddedRedis primary, List<EmbeddedRedis> allPrimaries) {
        replicateInMemory(primary, replica);
        allPrimaries.forEach(node -> replica.commands().clusterMeet(HOST, node.port()));
        String id = primary.commands().clusterMyId();
        await("the replica to know its primary")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> replica.commands().clusterReplicate(id).equals("OK"));
        awaitReplication(primary, replica);
        await("the primaries to know the replica")
                .atMost(Calls.TIMEOUT)
                .until(() -> allPrimaries.stream()
                        .allMatch(node -> node.commands().clusterNodes().contains("slave " + id)));
        awaitCluster(replica);
    }

    /** Makes a replica in a cluster the primary, with a planned failover. */
    public static void promote(EmbeddedRedis replica) {
        await("the planned failover")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    // Redis abandons a failover that takes five seconds.
                    if (!isPrimary(replica)) {
                        replica.commands().clusterFailover(false);
                    }
                    return isPrimary(replica);
                });
    }

    /** Whether the server replicates no other server. */
    public static boolean isPrimary(EmbeddedRedis server) {
        return replication(server).contains("role:master");
    }

    /** Makes both servers replicate without a dump file, which the servers of other tests would load. */
    public static void replicateInMemory(EmbeddedRedis primary, EmbeddedRedis replica) {
        for (EmbeddedRedis server : List.of(primary, replica)) {
            server.commands().configSet("repl-diskless-sync", "yes");
            server.commands().configSet("repl-diskless-sync-delay", "0");
            server.commands().configSet("repl-diskless-load", "swapdb");
        }
    }

    /** Waits until a replica follows the primary, and has all that was written so far. */
    public static void awaitReplication(EmbeddedRedis primary, EmbeddedRedis replica) {
        long written = offset(primary);
        await("replication")
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> replication(primary).contains("state=online")
                        && replication(replica).contains("master_link_status:up")
                        && offset(replica) >= written);
    }

    private static void awaitCluster(EmbeddedRedis node) {
        await("the cluster to form").atMost(Duration.ofSeconds(20)).until(() -> {
            String info = node.commands().clusterInfo();
            return info.contains("cluster_state:ok") && info.contains("cluster_slots_assigned:" + SlotHash.SLOT_COUNT);
        });
    }

    private static long offset(EmbeddedRedis server) {
        return Long.parseLong(replication(server).replaceFirst("(?s).*master_repl_offset:(\\d+).*", "$1"));
    }

    private static String replication(EmbeddedRedis server) {
        return server.commands().info("replication");
    }
}
