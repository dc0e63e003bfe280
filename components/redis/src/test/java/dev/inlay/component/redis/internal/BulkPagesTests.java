package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.state.BulkStateException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** A large bulk operation does not fill the queue of the connection, in which commands time out. */
@Tag("slow")
class BulkPagesTests {

    private static final int PAGE = RedisStateStore.PAGE_COMMANDS;
    private static final int KEYS = 2 * PAGE + 1;

    private TestRedis redis;
    private TcpProxy proxy;
    private StateStore store;

    @BeforeEach
    void start() throws IOException {
        redis = TestRedis.startWithStores();
        proxy = TcpProxy.to(redis.port());
        store = TestRedis.store(Map.of("redisHost", "127.0.0.1:" + proxy.port(), "readTimeout", "1m"));
        Calls.await(store.init());
    }

    @AfterEach
    void stop() throws IOException {
        Calls.await(store.close());
        proxy.close();
        redis.close();
    }

    private static List<StoreOperation> writes(int count, int bytes) {
        return IntStream.range(0, count)
                .<StoreOperation>mapToObj(number -> new StoreSet("app||" + number, StateValue.raw(new byte[bytes])))
                .toList();
    }

    private static List<StoreGet> reads() {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> new StoreGet("app||" + number))
                .toList();
    }

    /** Returns when Redis has executed all that the operation sends before its first reply, and then a write of one more key. */
    private void sendWithoutReplies(Mono<?> operation) {
        StoreSet last = new StoreSet("app||last", StateValue.raw(new byte[1]));
        // Loads the script.
        Calls.await(store.set(last));
        redis.commands().flushall();
        proxy.swallowReplies();
        Disposable running =
                Mono.when(operation, store.set(last)).onErrorComplete().subscribe();
        await().until(() -> redis.commands().exists(last.key()) == 1);
        running.dispose();
    }

    @Test
    void a_bulk_write_sends_a_page_at_a_time() {
        sendWithoutReplies(store.bulk(writes(KEYS, 1)));

        assertThat(redis.commands().dbsize()).isEqualTo(PAGE + 1);
    }

    @Test
    void a_page_of_large_values_is_shorter() {
        sendWithoutReplies(store.bulk(writes(3, RedisStateStore.PAGE_BYTES / 2)));

        assertThat(redis.commands().dbsize()).isEqualTo(2 + 1);
    }

    @Test
    void a_bulk_get_sends_a_page_at_a_time() {
        sendWithoutReplies(store.bulkGet(reads(), 1).then());

        assertThat(redis.commands().info("commandstats")).contains("cmdstat_hmget:calls=" + PAGE + ",");
    }

    @Test
    void all_pages_are_executed_in_their_order_also_after_a_failure() {
        redis.commands().hset("app||1", Map.of("data", "1", "version", "one"));
        List<StoreOperation> operations = new ArrayList<>(writes(KEYS, 1));
        operations.add(new StoreDelete("app||0"));

        assertThat(Calls.failureOf(store.bulk(operations)))
                .isInstanceOfSatisfying(
                        BulkStateException.class,
                        failure -> assertThat(failure.failures()).containsOnlyKeys("app||1"));
        assertThat(Calls.await(store.bulkGet(reads(), 1).count())).isEqualTo(KEYS - 1);
    }
}
