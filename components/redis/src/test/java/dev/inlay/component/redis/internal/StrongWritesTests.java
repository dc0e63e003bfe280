package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes with strong consistency, in a store that was opened before its server had a replica. */
@Tag("slow")
class StrongWritesTests {

    private TestRedis primary;
    private TestRedis replica;
    private TcpProxy replication;
    private StateStore store;

    @BeforeEach
    void start() throws IOException {
        primary = TestRedis.startWithStores();
        store = primary.store();
        Calls.await(store.init());
        replication = TcpProxy.to(primary.port());
        replica = primary.startReplica(replication.port());
    }

    @AfterEach
    void stop() throws IOException {
        Calls.await(store.close());
        replica.close();
        replication.close();
        primary.close();
    }

    @Test
    void concurrent_writes_share_their_wait_for_a_replica_that_hangs_and_report_it() {
        replication.swallowReplies();

        assertThat(Calls.await(Flux.range(0, 10)
                        .flatMap(i -> store.set(strong("app||" + i)).materialize())
                        .collectList()))
                .hasSize(10)
                .allSatisfy(outcome -> assertThat(outcome.getThrowable()).hasStackTraceContaining("has not confirmed"));

        assertThat(primary.commands().dbsize()).isEqualTo(10);
        assertThat(primary.commands().info("commandstats")).containsPattern("cmdstat_wait:calls=[1-3],");
    }

    @Test
    void nothing_waits_for_a_replica_that_is_gone() throws IOException {
        replica.kill();
        await().until(() -> primary.commands().info("replication").contains("connected_slaves:0"));

        Calls.await(
                Flux.range(0, 10).flatMap(i -> store.set(strong("app||" + i))).then());

        assertThat(primary.commands().info("commandstats")).doesNotContain("cmdstat_wait");
    }

    @Test
    void a_replica_in_its_full_sync_fails_no_write() throws IOException {
        primary.commands().configSet("repl-diskless-sync", "yes");
        primary.commands().configSet("repl-diskless-sync-delay", "600");
        try (Socket joining = new Socket("127.0.0.1", primary.port())) {
            joining.getOutputStream().write("REPLCONF capa eof\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(joining.getInputStream().readNBytes(5)).asString().startsWith("+OK");
            joining.getOutputStream().write("PSYNC ? -1\r\n".getBytes(StandardCharsets.US_ASCII));
            await().until(() -> primary.commands().info("replication").contains("state=wait_bgsave"));

            Calls.await(store.set(strong("app||a")));
        }

        assertThat(replica.commands().exists("app||a")).isOne();
    }

    @Test
    void every_kind_of_write_waits_and_a_rejected_one_fails_alone() {
        Calls.await(store.bulk(List.of(strong("app||a"), strong("app||b"))));
        Calls.await(store.transact(List.of(strong("app||c"), strong("app||d"))));
        Calls.await(
                store.delete(new StoreDelete("app||d", null, Concurrency.UNSPECIFIED, Consistency.STRONG, Map.of())));
        assertThat(primary.commands().info("commandstats")).contains("cmdstat_wait:calls=3,");

        Mono<Void> stale = store.set(strong("app||a", "1"));
        assertThat(Calls.failureOf(
                        Mono.whenDelayError(store.set(strong("app||e")), stale, store.set(strong("app||f")))))
                .isInstanceOf(EtagMismatchException.class);
        assertThat(primary.commands().exists("app||e", "app||f")).isEqualTo(2);
    }

    static StoreSet strong(String key) {
        return strong(key, null);
    }

    private static StoreSet strong(String key, @Nullable String etag) {
        return new StoreSet(
                key, StateValue.raw(new byte[1]), etag, Concurrency.UNSPECIFIED, Consistency.STRONG, null, Map.of());
    }
}
