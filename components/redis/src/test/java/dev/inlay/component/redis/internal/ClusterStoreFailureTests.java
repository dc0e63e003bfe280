package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import io.lettuce.core.KillArgs;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import redis.embedded.RedisSentinel;

/** {@code cluster.redis} while Redis restarts, fails over or loses replies. */
@Tag("slow")
class ClusterStoreFailureTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);

    private final TestClusterStores stores = new TestClusterStores();

    @AfterEach
    void closeStores() {
        stores.close();
    }

    private static JobStore join(ClusterStore store, String appId) {
        JobStore jobs = store.jobs("default", appId);
        result(jobs.join("a", "host:1"));
        return jobs;
    }

    private static Trigger create(JobStore jobs, String name, boolean isClaimed) {
        Trigger trigger = TestJobs.trigger(name, TestJobs.ofApp("shop"), NOW);
        result(jobs.create(trigger, isClaimed, null, true));
        return trigger;
    }

    private static <T> T whenConnected(Mono<T> call) {
        return result(call.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(20))));
    }

    private static boolean findsLoss(JobStore jobs) {
        whenConnected(jobs.renew());
        return jobs.mayHaveLostWrites();
    }

    @Test
    void aRestartWithAnAppendOnlyFileRepeatsNoTrigger(@TempDir Path folder) throws IOException {
        String[] settings = {"appendonly yes", "appendfsync always", "dir " + folder};
        try (TestRedis crashed = TestRedis.startWithStores(settings)) {
            ClusterStore store = stores.open(crashed.address());
            JobStore jobs = join(store, "shop");
            Trigger running = create(jobs, "order", true);
            long version = result(store.put("a", "", HOUR).then(store.list())).version();

            crashed.kill();
            try (TestRedis restarted = TestRedis.startWithStores(crashed.port(), settings)) {
                assertThat(findsLoss(jobs)).isFalse();
                assertThat(whenConnected(store.renew("a", HOUR, Acknowledgement.NONE))
                                .version())
                        .isEqualTo(version);
                JobStore other = stores.open(restarted.address()).jobs("default", "shop");
                assertThat(result(other.join("b", "host:2").then(other.claimDue(NOW, 1)))
                                .triggers())
                        .isEmpty();
                await(jobs.finish(running, null));
                assertThat(await(other.get(running.key()))).isNull();
            }
        }
    }

    @Test
    void aRestartFromASnapshotIsNoticedByEachReplicaThatHasLostSomething(@TempDir Path folder) throws IOException {
        try (TestRedis crashed = TestRedis.startWithStores("dir " + folder)) {
            ClusterStore store = stores.open(crashed.address());
            JobStore idle = join(store, "idle");
            JobStore finishing = join(store, "finishing");
            JobStore dropping = join(store, "dropping");
            JobStore rejoining = join(store, "rejoining");
            Trigger finished = create(finishing, "order", true);
            Trigger dropped = create(dropping, "order", true);
            crashed.commands().save();
            await(finishing.finish(finished, null));
            await(store.jobs("default", "dropping").delete(dropped.key()).then(dropping.load(List.of(dropped))));
            result(rejoining.join("a", "host:1"));
            JobStore joining = join(store, "joining");

            crashed.kill();
            try (TestRedis restarted = TestRedis.startWithStores(crashed.port(), "dir " + folder)) {
                assertThat(findsLoss(idle)).isFalse();
                // What happens before the next renewal must not hide the loss.
                List.of("x", "y", "z").forEach(name -> await(finishing.finish(create(finishing, name, true), null)));
                result(stores.open(restarted.address())
                        .jobs("default", "rejoining")
                        .join("b", "host:2"));

                assertThat(List.of(finishing, dropping, rejoining, joining))
                        .allMatch(ClusterStoreFailureTests::findsLoss);

                assertThat(result(finishing.claimed())).containsExactly(finished);
                assertThat(List.of(finishing, dropping))
                        .as("each loss is reported once")
                        .noneMatch(ClusterStoreFailureTests::findsLoss);
                await(finishing.finish(finished, null));
                assertThat(findsLoss(finishing)).isFalse();
            }
        }
    }

    @Test
    void aClaimWhoseReplyIsLostMayBeDoneAndOneThatWasRefusedIsNot() throws IOException {
        try (TestRedis redis = TestRedis.startWithStores();
                TcpProxy proxy = TcpProxy.to(redis.port())) {
            JobStore jobs = join(stores.open("127.0.0.1:" + proxy.port()), "shop");
            JobStore observer = stores.open(redis.address()).jobs("default", "shop");
            Trigger due = create(jobs, "order", false);

            proxy.silencePresent();
            CompletableFuture<Throwable> lost = jobs.claimDue(NOW, 1)
                    .then(Mono.<Throwable>empty())
                    .onErrorResume(Mono::just)
                    .toFuture();
            result(observer.find(due.key()).filter(QueuedJob::isClaimed).repeatWhenEmpty(again -> again));
            proxy.cut();

            assertThat(lost)
                    .succeedsWithin(Calls.TIMEOUT)
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure -> assertThat(failure.mayBeDone()).isTrue());
            assertThat(whenConnected(jobs.claimed())).containsExactly(due);
            assertThat(findsLoss(jobs)).isFalse();

            redis.commands().configSet("maxmemory", "1");
            assertThat(failureOf(jobs.create(TestJobs.trigger("more", TestJobs.ofApp("shop"), NOW), true, null, true)))
                    .hasMessageContaining("OOM")
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure -> assertThat(failure.mayBeDone()).isFalse());
            await(jobs.finish(due, null));
            assertThat(result(jobs.scan("", 10))).isEmpty();
        }
    }

    @Test
    void bothConnectionsFollowASentinelToAReplicaThatIsBehind() throws IOException {
        int port = FreePorts.find();
        try (TestRedis primary = TestRedis.startWithStores();
                TestRedis replica = primary.startReplica()) {
            RedisSentinel sentinel = RedisSentinelTests.startSentinel(port, primary.port(), 60_000, 180_000);
            RedisClient admin = RedisClient.create();
            try {
                ClusterStore store = stores.open(Map.of(
                        "redisHost",
                        "127.0.0.1:" + port,
                        "failover",
                        "true",
                        "sentinelMasterName",
                        RedisSentinelTests.MASTER));
                JobStore jobs = join(store, "shop");
                Trigger running = create(jobs, "order", true);
                await(store.put("a", "", HOUR));
                primary.awaitReplication(replica);
                Awaitility.await("the Sentinel to know the replica")
                        .atMost(Calls.TIMEOUT)
                        .until(() -> replica.commands().clientList().contains("name=sentinel-"));
                // The replica cannot connect again.
                replica.commands().configSet("masterauth", "wrong");
                replica.commands().configSet("masteruser", "nobody");
                primary.commands().clientKill(KillArgs.Builder.typeSlave());
                await(jobs.finish(running, null));
                long lost = result(store.put("b", "", HOUR).then(store.list())).version();

                primary.kill();
                RedisSentinelCommands<String, String> leader = admin.connectSentinel(RedisURI.create("127.0.0.1", port))
                        .sync();
                Awaitility.await("the failover")
                        .atMost(Calls.TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> leader.failover(RedisSentinelTests.MASTER).equals("OK"));

                assertThat(findsLoss(jobs)).isTrue();
                assertThat(whenConnected(jobs.join("a", "host:1").then(jobs.claimDue(NOW, 1)))
                                .triggers())
                        .containsExactly(running);
                assertThat(whenConnected(store.put("b", "", HOUR))).isFalse();
                assertThat(result(store.list()).version()).isGreaterThan(lost);
            } finally {
                admin.shutdown(Duration.ZERO, Duration.ofSeconds(2));
                sentinel.stop();
            }
        }
    }

    @Test
    void applicationsAreSpreadOverARedisCluster(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.start(folder)) {
            ClusterStore store = stores.open(
                    Map.of("redisHost", cluster.left().address(), "redisType", "cluster", "keyPrefix", "shop:"));
            assertThat(result(store.put("a", "", HOUR).then(store.list())).rows())
                    .hasSize(1);
            for (String appId : List.of("a", "b", "c", "d", "{}", "你好")) {
                JobStore jobs = join(store, appId);
                Trigger trigger = create(jobs, "{tag}", false);
                assertThat(result(jobs.claimDue(NOW, 1)).triggers()).containsExactly(trigger);
                await(jobs.fail(trigger, null, NOW, "no"));
                assertThat(result(jobs.renew())).extracting(Replica::id).containsExactly("a");
            }
            assertThat(List.of(cluster.left(), cluster.right()))
                    .noneMatch(node -> node.commands().keys("shop:*:jobs").isEmpty());
        }
    }
}
