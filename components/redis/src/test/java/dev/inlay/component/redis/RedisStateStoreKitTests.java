package dev.inlay.component.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.internal.IndexUnusableException;
import dev.inlay.state.internal.IndexedStore;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.workflow.WorkflowIndexRules;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.state.StateStoreKit;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Redis store keeps what every store promises, on a real redis-server. */
@Tag("slow")
class RedisStateStoreKitTests extends StateStoreKit implements WorkflowIndexRules {

    private static @Nullable TestRedis redis;

    private @Nullable TcpProxy proxy;
    private @Nullable MovingAddress failover;

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        redis().close();
    }

    @AfterEach
    void closeProxy() throws IOException {
        if (failover != null) {
            failover.close();
        }
        if (proxy != null) {
            proxy.close();
        }
    }

    @Override
    protected StateStore createStore() throws IOException {
        redis().commands().flushall();
        proxy = TcpProxy.to(redis().port());
        return TestRedis.store(Map.of("redisHost", "127.0.0.1:" + proxy.port()));
    }

    @Override
    protected StateStore createSecondClient() {
        return redis().store();
    }

    @Override
    protected Runnable connectionCut() {
        return Objects.requireNonNull(proxy)::cut;
    }

    @Override
    protected Failover plannedFailover() throws IOException {
        failover = new MovingAddress(redis(), Objects.requireNonNull(proxy));
        return failover;
    }

    @Override
    protected String malformedEtag() {
        return "not-a-number";
    }

    @Override
    protected boolean rejectsEtagOfAbsentKey() {
        return false;
    }

    @Override
    protected boolean keepsExpiryOnWriteWithoutTtl() {
        return true;
    }

    @Test
    void an_index_of_workflows_with_a_newer_format_is_unusable_and_its_keys_are_not_listed() {
        redis().commands().set("{inlay.workflows:default/shop}:format", "99");

        assertThat(Calls.failureOf(((IndexedStore) component()).workflowIndex("default/shop")))
                .isInstanceOf(IndexUnusableException.class)
                .hasMessageContaining("format version 99");
        assertThat(Calls.result(((StateStore) component()).keysLike("%").collectList()))
                .isEmpty();
    }

    private static TestRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }
}
