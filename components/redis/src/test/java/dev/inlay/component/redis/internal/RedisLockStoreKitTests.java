package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.lock.LockStoreKit;
import dev.inlay.time.TimeSource;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.util.retry.Retry;

/** The Redis store keeps what every lock store promises, on a real redis-server. */
@Tag("slow")
class RedisLockStoreKitTests extends LockStoreKit {

    /** As Dapr sends it. */
    private static final String DAPR_UNLOCK = "local v = redis.call(\"get\",KEYS[1]); if v==false then return -1 end;"
            + " if v~=ARGV[1] then return -2 else return redis.call(\"del\",KEYS[1]) end";

    private static final Duration HOUR = Duration.ofHours(1);

    private static @Nullable TestRedis redis;

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        redis().close();
    }

    private static TestRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }

    private static TestManifest manifest(TestRedis server) {
        return TestManifest.of("lock.redis").with("redisHost", server.address());
    }

    @Override
    protected LockStore createStore(TimeSource time) {
        return manifest(redis()).at(time).create(LockStore.class);
    }

    private static long unlockAsDapr(String key, String owner) {
        return redis().commands().<Long>eval(DAPR_UNLOCK, ScriptOutputType.INTEGER, new String[] {key}, owner);
    }

    private static boolean lockAsDapr(String key, String owner) {
        return redis().commands().set(key, owner, SetArgs.Builder.ex(3_600).nx()) != null;
    }

    @Test
    void daprAndInlayRespectEachOthersLocks() {
        LockStore inlay = (LockStore) component();
        String key = "lock||shop||grüß";

        assertThat(lockAsDapr(key, "däpr")).isTrue();
        assertThat(await(inlay.tryLock(key, "ïnlay", HOUR))).isNull();
        assertThat(result(inlay.unlock(key, "ïnlay"))).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
        assertThat(result(inlay.unlock(key, "däpr"))).isEqualTo(UnlockStatus.SUCCESS);

        result(inlay.tryLock(key, "ïnlay", HOUR));
        assertThat(lockAsDapr(key, "däpr")).isFalse();
        assertThat(unlockAsDapr(key, "däpr")).isEqualTo(-2);
        assertThat(redis().commands().ttl(key)).isBetween(1L, 3_600L);
        assertThat(unlockAsDapr(key, "ïnlay")).isOne();
        assertThat(result(inlay.renew(key, "ïnlay", HOUR))).isFalse();
    }

    @Test
    void tokensGrowWhileTheClockOfTheServerIsBehindTheLastOne() {
        LockStore store = (LockStore) component();
        long ahead = result(store.tryLock("before", "a", HOUR)) + TimeUnit.HOURS.toMicros(1);
        redis().commands().set("inlay:lock-token", Long.toString(ahead));

        assertThat(result(store.tryLock("first", "a", HOUR))).isEqualTo(ahead + 1);
        assertThat(result(store.tryLock("second", "a", HOUR))).isEqualTo(ahead + 2);
    }

    @Test
    void aServerThatRestartsWithoutItsDataRefusesTheOldHolderAndIssuesGreaterTokens() throws IOException {
        try (TestRedis crashed = TestRedis.startWithStores()) {
            LockStore store = manifest(crashed).create(LockStore.class);
            long old = result(store.init().then(store.tryLock("k", "old", HOUR)));

            crashed.kill();
            try (TestRedis restarted = TestRedis.startWithStores(crashed.port())) {
                Retry untilConnected = Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(20));
                assertThat(result(store.renew("k", "old", HOUR).retryWhen(untilConnected)))
                        .isFalse();
                assertThat(result(store.tryLock("k", "new", HOUR))).isGreaterThan(old);
                assertThat(restarted.commands().get("k")).isEqualTo("new");
            } finally {
                await(store.close());
            }
        }
    }

    @Test
    void locksWorkInEverySlotOfACluster(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.start(folder)) {
            LockStore store =
                    manifest(cluster.left()).with("redisType", "cluster").create(LockStore.class);
            await(store.init());
            for (String key : List.of("a", "b", "c", "d", "{a}b", "{", "{}", "你好")) {
                long token = result(store.tryLock(key, "a", HOUR));
                assertThat(cluster.nodeOf(key).commands().get(key)).isEqualTo("a");
                assertThat(await(store.tryLock(key, "b", HOUR))).isNull();
                assertThat(result(store.unlock(key, "a").then(store.tryLock(key, "b", HOUR))))
                        .isGreaterThan(token);
            }
            await(store.close());
        }
    }
}
