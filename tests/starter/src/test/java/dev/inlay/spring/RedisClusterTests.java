package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The versions of Lettuce differ in the commands that they reject, and this module runs with that of each Spring Boot. */
@Tag("slow")
class RedisClusterTests {

    private static final int BUS_OFFSET = 10_000;
    private static final int BURST = 20;

    /** One test, because a cluster takes seconds to form. */
    @Test
    void savesWaitForTheConnectionToANewPrimaryButNotForALostOne(@TempDir Path folder) throws IOException {
        try (EmbeddedRedis primary = startNode(folder.resolve("primary.conf"));
                EmbeddedRedis replica = startNode(folder.resolve("replica.conf"))) {
            formCluster(primary, replica);
            StateStore store = TestManifest.of("state.redis")
                    .with("redisHost", primary.address())
                    .with("redisType", "cluster")
                    .create(StateStore.class);
            Calls.await(store.init());
            try {
                Calls.await(saveBurst(store, "before"));

                promote(replica);
                await("the former primary to redirect").atMost(Calls.TIMEOUT).until(() -> !isPrimary(primary));
                Calls.await(saveBurst(store, "after"));
                assertThat(replica.commands().keys("after*")).hasSize(BURST);

                replica.kill();
                await("a rejection instead of a timeout").atMost(Calls.TIMEOUT).untilAsserted(() -> assertThat(
                                Calls.failureOf(save(store, "after0")))
                        .isInstanceOf(StateStoreUnavailableException.class)
                        .hasMessageContaining("not connected"));
            } finally {
                Calls.await(store.close());
            }
        }
    }

    private static Mono<Void> saveBurst(StateStore store, String prefix) {
        return Flux.range(0, BURST).flatMap(i -> save(store, prefix + i)).then();
    }

    private static Mono<Void> save(StateStore store, String key) {
        return store.set(new StoreSet(key, StateValue.raw(new byte[] {1})));
    }

    private static EmbeddedRedis startNode(Path configuration) throws IOException {
        return EmbeddedRedis.start(
                FreePorts.findPair(BUS_OFFSET),
                "cluster-enabled yes",
                "cluster-config-file " + configuration,
                "repl-diskless-sync yes",
                "repl-diskless-sync-delay 0",
                "repl-diskless-load swapdb");
    }

    private static void formCluster(EmbeddedRedis primary, EmbeddedRedis replica) {
        String id = primary.commands().clusterMyId();
        primary.commands()
                .clusterAddSlots(IntStream.range(0, SlotHash.SLOT_COUNT).toArray());
        replica.commands().clusterMeet("127.0.0.1", primary.port());
        await("the replica to know its primary")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> replica.commands().clusterReplicate(id).equals("OK"));
        await("the cluster to form").atMost(Calls.TIMEOUT).untilAsserted(() -> {
            assertThat(primary.commands().clusterNodes()).contains("slave " + id);
            assertThat(primary.commands().clusterInfo()).contains("cluster_state:ok");
            assertThat(replica.commands().clusterInfo()).contains("cluster_state:ok");
            assertThat(replica.commands().info("replication")).contains("master_link_status:up");
        });
    }

    private static void promote(EmbeddedRedis replica) {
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

    private static boolean isPrimary(EmbeddedRedis node) {
        return node.commands().info("replication").contains("role:master");
    }
}
