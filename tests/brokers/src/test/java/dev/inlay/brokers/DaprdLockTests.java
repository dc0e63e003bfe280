package dev.inlay.brokers;

import static dev.inlay.brokers.DaprdAndInlay.json;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A daprd and Inlay respect each other's locks in Redis. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = DaprdAndInlay.NEEDS_DAPRD)
class DaprdLockTests {

    /** Each has a store that is named after it. */
    static final List<String> KEY_PREFIXES = List.of("appid", "name", "none", "Team");

    private static final String STORE = "appid";
    private static final int HOUR = 3_600;

    private static final int RELEASED = 0;
    private static final int NOT_HELD = 1;
    private static final int HELD_BY_ANOTHER = 2;

    private static EmbeddedRedis redis;
    private static DaprdAndInlay both;
    private static LockClient locks;
    private static RawLockClient api;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        redis = EmbeddedRedis.start();
        both = DaprdAndInlay.start(
                folder,
                KEY_PREFIXES.stream()
                        .map(prefix -> DaprdAndInlay.manifest(
                                storeWith(prefix),
                                "lock.redis",
                                "v1",
                                Map.of("redisHost", redis.address(), "keyPrefix", prefix)))
                        .toList());
        locks = both.inlay().client(LockClient.class).store(STORE);
        api = both.inlay().client(RawLockClient.class);
    }

    private static String storeWith(String prefix) {
        return prefix.toLowerCase(Locale.ROOT);
    }

    @AfterAll
    static void stop() throws IOException {
        if (both != null) {
            both.close();
        }
        redis.close();
    }

    @ParameterizedTest
    @FieldSource("KEY_PREFIXES")
    void each_is_refused_while_the_other_holds_the_lock(String prefix) {
        String store = storeWith(prefix);
        assertThat(daprdLocks(store, "grüße", HOUR)).isTrue();
        assertThat(await(locks.store(store).tryLock("grüße"))).isNull();
        assertThat(daprdUnlocks(store, "grüße", "daprd")).isEqualTo(RELEASED);

        HeldLock held = result(locks.store(store).tryLock("grüße"));
        assertThat(daprdLocks(store, "grüße", HOUR)).isFalse();
        assertThat(result(held.release())).isTrue();
        assertThat(daprdLocks(store, "grüße", HOUR)).isTrue();
    }

    @Test
    void only_the_owner_unlocks_whichever_of_them_it_asks() {
        assertThat(daprdLocks(STORE, "owned", HOUR)).isTrue();
        assertThat(result(api.unlock(STORE, "owned", "inlay"))).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
        assertThat(result(api.unlock(STORE, "owned", "daprd"))).isEqualTo(UnlockStatus.SUCCESS);
        assertThat(daprdUnlocks(STORE, "owned", "daprd")).isEqualTo(NOT_HELD);

        assertThat(result(api.tryLock(STORE, "owned", "inlay", HOUR))).isTrue();
        assertThat(daprdUnlocks(STORE, "owned", "daprd")).isEqualTo(HELD_BY_ANOTHER);
        assertThat(daprdUnlocks(STORE, "owned", "inlay")).isEqualTo(RELEASED);
        assertThat(result(api.unlock(STORE, "owned", "inlay"))).isEqualTo(UnlockStatus.LOCK_DOES_NOT_EXIST);
    }

    @Test
    void an_expired_lock_goes_to_the_other_and_its_former_owner_cannot_unlock_it() {
        assertThat(daprdLocks(STORE, "of daprd", 1)).isTrue();
        assertThat(result(api.tryLock(STORE, "of inlay", "inlay", 1))).isTrue();

        HeldLock held = result(locks.lock("of daprd", Calls.TIMEOUT));
        Awaitility.await().atMost(Calls.TIMEOUT).until(() -> daprdLocks(STORE, "of inlay", HOUR));

        assertThat(daprdUnlocks(STORE, "of daprd", "daprd")).isEqualTo(HELD_BY_ANOTHER);
        assertThat(result(api.unlock(STORE, "of inlay", "inlay"))).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
        assertThat(result(held.release())).isTrue();
    }

    @Test
    void renewals_keep_daprd_out_for_longer_than_the_lease() {
        Duration lease = Duration.ofSeconds(3);
        HeldLock held = result(locks.lease(lease).tryLock("renewed"));

        Awaitility.await()
                .during(lease.plusSeconds(1))
                .atMost(Calls.TIMEOUT)
                .until(() -> !daprdLocks(STORE, "renewed", 1));

        assertThat(result(held.release())).isTrue();
    }

    @Test
    void a_holder_whose_lock_daprd_has_got_learns_of_it_and_leaves_that_lock_alone() {
        HeldLock held = result(locks.lease(Duration.ofSeconds(3)).tryLock("lost"));
        assertThat(redis.commands().del("lock||shop||lost")).isOne();
        assertThat(daprdLocks(STORE, "lost", HOUR)).isTrue();

        await(held.whenLost());

        assertThat(result(held.release())).isFalse();
        assertThat(redis.commands().ttl("lock||shop||lost")).isGreaterThan(HOUR / 2);
        assertThat(daprdUnlocks(STORE, "lost", "daprd")).isEqualTo(RELEASED);
    }

    @Test
    void fencing_tokens_grow_with_daprd_as_a_holder_in_between() {
        List<Long> tokens = Stream.generate(() -> {
                    assertThat(daprdLocks(STORE, "fenced", HOUR)).isTrue();
                    assertThat(daprdUnlocks(STORE, "fenced", "daprd")).isEqualTo(RELEASED);
                    HeldLock held = result(locks.tryLock("fenced"));
                    assertThat(result(held.release())).isTrue();
                    return held.fencingToken();
                })
                .limit(10)
                .toList();

        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    private static boolean daprdLocks(String store, String resource, int seconds) {
        String request = "{'resourceId':'%s','lockOwner':'daprd','expiryInSeconds':%d}".formatted(resource, seconds);
        return json(both.post("/v1.0-alpha1/lock/" + store, request))
                .required("success")
                .asBoolean();
    }

    private static int daprdUnlocks(String store, String resource, String owner) {
        String request = "{'resourceId':'%s','lockOwner':'%s'}".formatted(resource, owner);
        return json(both.post("/v1.0-alpha1/unlock/" + store, request))
                .required("status")
                .asInt();
    }
}
