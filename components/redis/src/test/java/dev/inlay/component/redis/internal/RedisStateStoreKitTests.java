package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.workflow.WorkflowIndexRules;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.state.StateStoreKit;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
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

    @Test
    void an_index_of_workflows_with_a_newer_format_is_unusable_and_its_keys_are_not_listed() {
        redis().commands().set("{inlay.workflows:default/shop}:format", "99");

        assertThat(Calls.failureOf(((IndexedStore) component()).workflowIndex("default/shop")))
                .isInstanceOf(IndexUnusableException.class)
                .hasMessageContaining("format version 99");
        assertThat(Calls.result(((StateStore) component()).keysLike("%").collectList()))
                .isEmpty();
    }

    @Test
    void a_workflow_is_found_once_after_the_rows_of_the_index_were_evicted() {
        WorkflowIndex index = Calls.result(((IndexedStore) component()).workflowIndex("default/evicted"));
        List<String> statuses = List.of("RUNNING", "COMPLETED");
        for (String status : statuses) {
            redis().commands().del("{inlay.workflows:default/evicted}:rows");
            WorkflowRow row = new WorkflowRow("a", "Order", "", status, Instant.EPOCH, Instant.EPOCH, Map.of());
            Calls.result(index.write(List.of(new Change("a", row, WorkflowIndex.ABSENT, 1)), Instant.EPOCH));
        }

        assertThat(Calls.result(
                        index.find(new WorkflowFilter(null, statuses, List.of(), 0, WorkflowFilter.ALL.before()), 10)))
                .extracting(WorkflowRow::status)
                .containsExactly("COMPLETED");
    }

    private static TestRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }
}
