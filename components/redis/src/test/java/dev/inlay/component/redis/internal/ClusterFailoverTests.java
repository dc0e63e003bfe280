package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.redis.internal.SteadyTraffic.Position;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.RedisNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in which one primary has a replica. */
@Tag("slow")
class ClusterFailoverTests {

    private static final String TAG = "b";

    /** One test, because a cluster takes seconds to form. */
    @Test
    void saves_and_events_follow_a_planned_failover_and_one_after_a_crash(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.start(folder);
                TestRedis replica = cluster.startReplica(cluster.nodeOf(TAG), folder);
                SteadyTraffic traffic = new SteadyTraffic(TAG, cluster.left().address(), "redisType", "cluster")) {
            TestRedis primary = cluster.nodeOf(TAG);
            Calls.await(traffic.store.set(StrongWritesTests.strong("{" + TAG + "}strong")));
            assertThat(primary.commands().info("commandstats")).contains("cmdstat_wait:calls=1,");

            RedisNodes.promote(replica);
            traffic.awaitService();
            traffic.assertKept(new Position(0, 0), traffic.position());

            Position replicated = traffic.position();
            replica.awaitReplication(primary);
            replica.kill();
            // It has never been connected to the crashed node, so it does not notice that one by itself.
            StateStore late = TestRedis.store(Map.of("redisHost", primary.address(), "redisType", "cluster"));
            Calls.await(late.init());
            Calls.failureOf(late.ping());
            Calls.failureOf(traffic.store.ping());
            Calls.failureOf(traffic.client.broker().ping());

            // Two primaries are too few to elect a successor.
            primary.commands().clusterFailover(false, true);
            Position promoted = traffic.position();
            traffic.awaitService();
            traffic.assertKept(new Position(0, 0), replicated);
            traffic.assertKept(promoted, traffic.position());
            await("health")
                    .atMost(Duration.ofSeconds(20))
                    .ignoreExceptions()
                    .untilAsserted(() -> Calls.await(late.ping()));
            Calls.await(late.close());
        }
    }
}
