package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.error.InlayException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** Servers that reject writes. The kits test a failover to a replica with all data. */
@Tag("slow")
class ReadOnlyServerTests {

    private static final StoreSet WRITE = new StoreSet("app||a", StateValue.raw(new byte[1]));

    @Test
    void a_store_on_a_replica_is_healthy_until_it_has_to_write() throws IOException {
        try (TestRedis primary = TestRedis.startWithStores();
                TestRedis replica = primary.startReplica()) {
            StateStore store = replica.store();
            Calls.await(store.init());
            Calls.await(store.get(new StoreGet("app||a")));
            Calls.await(store.ping());

            assertThat(Calls.failureOf(store.set(WRITE)))
                    .isInstanceOf(StateStoreUnavailableException.class)
                    .hasMessageContaining("the server is a replica");
            Calls.failureOf(store.ping());
            Calls.await(store.close());
        }
    }

    @Test
    void a_primary_without_enough_replicas_is_unavailable() throws IOException {
        try (TestRedis primary = TestRedis.startWithStores("min-replicas-to-write 1")) {
            StateStore store = primary.store();
            Calls.await(store.init());

            assertThat(Calls.failureOf(store.ping())).hasMessageContaining("NOREPLICAS");
            assertThat(Calls.failureOf(store.set(WRITE))).isInstanceOf(StateStoreUnavailableException.class);
            assertThat(Calls.failureOf(store.transact(List.of(WRITE, new StoreDelete("app||b")))))
                    .isInstanceOf(StateStoreUnavailableException.class);
            Calls.await(store.close());
        }
    }

    @Test
    void a_broker_fails_with_a_retryable_error_until_its_server_accepts_writes() throws IOException {
        BrokerMessage message = new BrokerMessage("orders", new byte[1], Map.of());
        try (TestRedis primary = TestRedis.startWithStores("min-replicas-to-write 1");
                BrokerClient client = BrokerClient.open("127.0.0.1:" + primary.port())) {
            for (Mono<Void> call :
                    List.of(client.broker().publish(message), client.broker().ping())) {
                assertThat(Calls.failureOf(call))
                        .hasMessageContaining("NOREPLICAS")
                        .isInstanceOfSatisfying(
                                InlayException.class,
                                error -> assertThat(error.isRetryable()).isTrue());
            }

            primary.commands().configSet("min-replicas-to-write", "0");
            primary.commands().set("orders", "no stream");
            assertThat(Calls.failureOf(client.broker().publish(message)))
                    .hasMessageContaining("WRONGTYPE")
                    .isInstanceOfSatisfying(
                            InlayException.class,
                            error -> assertThat(error.isRetryable()).isFalse());
        }
    }

    @Test
    void a_user_who_may_only_write_its_own_keys_is_healthy() throws IOException {
        try (TestRedis redis = TestRedis.startWithStores("user default on nopass ~app* +@all")) {
            StateStore store = redis.store();
            Calls.await(store.init());
            Calls.await(store.ping());
            assertThat(redis.commands().dbsize()).isZero();
            Calls.await(store.close());
        }
    }

    @Test
    void the_new_primary_needs_neither_the_scripts_nor_the_consumer_group() throws IOException {
        try (TestRedis primary = TestRedis.startWithStores();
                TcpProxy proxy = TcpProxy.to(primary.port());
                MovingAddress failover = new MovingAddress(primary, proxy);
                SteadyTraffic traffic = new SteadyTraffic("a", "127.0.0.1:" + proxy.port())) {
            failover.demote();
            failover.next().commands().flushall();
            failover.next().commands().scriptFlush();
            failover.promote();

            traffic.awaitService();
            await("all connections to leave the replica")
                    .until(() -> primary.commands()
                            .clientList()
                            .lines()
                            .noneMatch(client -> client.contains("flags=N") && client.contains("cmd=xreadgroup")));
        }
    }
}
