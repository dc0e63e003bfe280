package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.cluster.internal.ClusterStoreKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Redis store keeps what every store of a cluster promises, on a real redis-server. */
@Tag("slow")
class RedisClusterStoreKitTests extends ClusterStoreKit {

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

    @Override
    protected ClusterStore createStore(String name, TimeSource time) {
        return TestManifest.of(new RedisClusterStoreFactory())
                .with("redisHost", redis().address())
                .with("keyPrefix", name)
                .at(time)
                .create(ClusterStore.class);
    }

    @Override
    protected void loseMembers(String name) {
        redis().commands().del(name + "{inlay.cluster}:members", name + "{inlay.cluster}:leases");
    }

    @Override
    protected void setFormat(String name, int version) {
        redis().commands().set(name + "{inlay.cluster}:format", Integer.toString(version));
    }

    @Test
    void versionsGrowByOneWhileTheClockOfTheServerIsBehind() {
        ClusterStore store = createStore("behind:", TimeSource.system());
        long ahead = 9_000_000_000_000_001L;
        redis().commands().hset("behind:{inlay.cluster}:members", "version", Long.toString(ahead));

        long version = result(store.init().then(store.put("a", "", HOUR)).then(store.list()))
                .version();

        assertThat(version).isEqualTo(ahead + 1);
        await(store.close());
    }

    @Test
    void aStateStoreOnTheSameServerDoesNotListTheKeys() {
        ClusterStore store = (ClusterStore) component();
        await(store.put("a", "", HOUR).then(store.replaceDocument("keys", "", "secret")));
        StateStore state = redis().store();
        await(state.init());

        assertThat(result(state.keysLike("%").collectList())).isEmpty();
        await(state.close());
    }

    @Test
    void aPrefixThatCouldChangeTheSlotsIsRefused() {
        assertThatThrownBy(() -> createStore("{}", TimeSource.system()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("'keyPrefix' is '{}' (expected: ");
    }
}
