package dev.inlay.services.mysql;

import static dev.inlay.services.mysql.Stores.read;
import static dev.inlay.services.mysql.Stores.stored;
import static dev.inlay.services.mysql.Stores.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.PermanentFailure;
import dev.inlay.state.Concurrency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreGet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the kit does not know: logins, TLS, locks, and the limits of MySQL. */
class MySqlStateStoreTests {

    private static final MySqlServer SERVER = MySqlServer.shared();
    private static final String DSN = MySqlServer.dsn(SERVER.port());

    @RegisterExtension
    final Stores stores = new Stores();

    private static TestManifest table(String name) {
        return SERVER.manifest("shop").with("tableName", name);
    }

    @Test
    void a_wrong_password_fails_for_good_and_is_not_shown() {
        Throwable failure =
                Calls.failureOf(stores.create(table("state").with("connectionString", DSN.replace("s3/", "wr0ng")))
                        .init());

        assertThat(failure)
                .hasMessageContaining("Access denied for user 'shop'")
                .hasMessageNotContaining("wr0ng");
        assertThat(((PermanentFailure) failure).isPermanent()).isTrue();
    }

    @Test
    void existing_tables_need_no_right_to_create() {
        SERVER.execute("CREATE USER clerk@'%' IDENTIFIED BY 'pw'");
        stores.open(SERVER.manifest("office"));
        SERVER.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON office.* TO clerk@'%'");
        TestManifest clerk =
                SERVER.manifest("office").with("connectionString", "clerk:pw@tcp(127.0.0.1:" + SERVER.port() + ")/");

        Calls.await(stores.open(clerk).set(write("k", "1")));

        Throwable failure =
                Calls.failureOf(stores.create(clerk.with("tableName", "other")).init());
        assertThat(failure).hasMessageContaining("CREATE command denied");
        assertThat(((PermanentFailure) failure).isPermanent()).isTrue();
    }

    @Test
    void instances_that_start_together_create_the_tables_once() {
        List<StateStore> all = Stream.generate(() -> stores.create(SERVER.manifest("together")))
                .limit(4)
                .toList();

        Calls.await(Flux.fromIterable(all).flatMap(StateStore::init).then());

        assertThat(SERVER.execute("SHOW TABLES FROM together")).containsExactly("dapr_metadata", "state");
    }

    @Test
    void the_certificate_and_its_name_are_verified(@TempDir Path folder) throws IOException {
        SERVER.execute("CREATE USER secure@'%' IDENTIFIED BY 'pw' REQUIRE SSL; GRANT ALL ON shop.* TO secure@'%'");
        String dsn = "secure:pw@tcp(127.0.0.1:" + SERVER.port() + ")/?tls=";
        TestManifest custom = table("state")
                .with("connectionString", dsn + "custom")
                .with("pemPath", SERVER.authority().toString());
        Path stranger = Files.writeString(
                folder.resolve("ca.pem"), TestCertificate.create().authority());

        stores.open(custom);
        stores.open(table("state").with("connectionString", dsn + "skip-verify"));

        assertThat(List.of(
                        custom.with("pemPath", stranger.toString()),
                        custom.with("connectionString", dsn.replace("127.0.0.1", "localhost") + "custom"),
                        table("state").with("connectionString", dsn + "true")))
                .allSatisfy(refused -> assertThat(
                                Calls.failureOf(stores.create(refused).init()))
                        .hasMessageMatching("(?is).*(certif|signature|trust|DNS host).*"));
    }

    @Test
    void other_parameters_are_variables_of_the_session() {
        stores.open(table("state").with("connectionString", DSN + "?parseTime=true&wait_timeout=600"));

        Throwable failure =
                Calls.failureOf(stores.create(table("state").with("connectionString", DSN + "?useSSL=false"))
                        .init());
        assertThat(failure).hasMessageContaining("Unknown system variable 'useSSL'");
        assertThat(((PermanentFailure) failure).isPermanent()).isTrue();
    }

    @Test
    void a_table_of_inlay_keeps_similar_keys_apart() {
        StateStore store = stores.open(table("similar"));
        List<String> keys =
                List.of("key", "Key", "kéy", "key ", "key\uD83D\uDCE6", "key\uD83D\uDCE7", "key\\", "key\0");

        keys.forEach(key -> Calls.await(store.set(write(key, "" + keys.indexOf(key)))));

        keys.forEach(key -> assertThat(read(store, key)).isEqualTo("" + keys.indexOf(key)));
        assertThat(Calls.result(store.keysLike("key%").collectList())).hasSize(6);
    }

    @Test
    void documents_that_a_json_column_would_refuse_or_round_are_unchanged() {
        StateStore store = stores.open(table("state"));
        for (String json : List.of(
                "[".repeat(31) + "]".repeat(31),
                "[".repeat(32) + "]".repeat(32),
                "[".repeat(101) + "]".repeat(101),
                "{\"a\":0.1234567890123456789012}",
                "[123456789012345678901234567890,1]",
                "1e999",
                "\"\\ud800\"",
                "{\"a\":[-1.25,\"\\\"'\\\\\\u0000\"]}")) {
            Calls.await(store.set(write("json", json)));
            assertThat(read(store, "json")).isEqualTo(json);
        }
        assertThat(SERVER.execute("SELECT isbinary FROM shop.state WHERE id = 'json'"))
                .containsExactly("0");
    }

    @Test
    void what_the_table_cannot_hold_is_refused_with_its_limit() {
        StateStore store = stores.open(table("state"));
        String longest = "k".repeat(768);
        Calls.await(store.set(write(longest, "1")));

        assertThat(Calls.failureOf(store.set(write(longest + " ", "2")))).hasMessageContaining("at most 768");
        assertThat(Calls.failureOf(store.set(write(longest, '"' + "'".repeat(3 << 20) + '"'))))
                .isNotInstanceOf(StateStoreUnavailableException.class)
                .hasMessageContaining("max_allowed_packet");
        assertThat(Calls.failureOf(
                        store.set(write(longest, "3", null, Concurrency.UNSPECIFIED, Duration.ofDays(40_000)))))
                .hasMessageContaining("2038");
        assertThat(read(store, longest)).isEqualTo("1");
    }

    @Test
    void a_value_lives_at_least_for_its_ttl_in_any_time_zone() {
        StateStore store = stores.open(table("state"));
        Instant before = TimeSource.system().now();

        Calls.await(store.set(write("ttl", "1", null, Concurrency.UNSPECIFIED, Duration.ofSeconds(100))));

        assertThat(stored(store, "ttl").expiresAt())
                .isBetween(before.plusSeconds(100), TimeSource.system().now().plusSeconds(101));
    }

    @Test
    void long_results_come_in_pages_and_expired_rows_are_deleted() {
        StateStore store = stores.open(table("many"));
        SERVER.execute("INSERT INTO shop.many (id, value, isbinary, eTag) VALUES "
                + IntStream.range(0, 2_100)
                        .mapToObj(i -> "('k" + i + "', '1', 0, 'e')")
                        .collect(Collectors.joining(",")));
        Calls.await(store.set(write("large", '"' + "x".repeat(20_000) + '"')));

        List<StoreGet> keys =
                Calls.result(store.keysLike("%").map(StoreGet::new).collectList());
        assertThat(keys).hasSize(2_101).doesNotHaveDuplicates();
        assertThat(Calls.result(store.bulkGet(keys, 4).collectList()))
                .hasSize(2_101)
                .allMatch(each -> each.value() != null);

        SERVER.execute("UPDATE shop.many SET expiredate = NOW() WHERE id LIKE 'k%'");
        stores.open(table("many").with("cleanupInterval", "100ms"));
        await().atMost(Calls.TIMEOUT)
                .until(() -> SERVER.execute("SELECT id FROM shop.many LIMIT 2").equals(List.of("large")));
    }

    @Test
    void the_victim_of_a_deadlock_is_repeated() throws SQLException {
        StateStore store = stores.open(table("locks"));
        Calls.await(store.transact(List.of(write("a", "0"), write("b", "0"))));
        try (Connection connection = SERVER.connect();
                Statement other = connection.createStatement()) {
            // InnoDB keeps the transaction that has changed more rows.
            other.execute(
                    "BEGIN; UPDATE shop.locks SET value = '1' WHERE id = 'b'; INSERT INTO shop.locks (id, value, isbinary, eTag)"
                            + " VALUES ('c', '1', 0, ''), ('d', '1', 0, ''), ('e', '1', 0, ''), ('f', '1', 0, '')");
            CompletableFuture<Void> victim =
                    store.transact(List.of(write("a", "2"), write("b", "2"))).toFuture();
            await().atMost(Calls.TIMEOUT)
                    .until(() -> !SERVER.execute(
                                    "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'INSERT INTO `locks`%''b'')%'")
                            .isEmpty());

            other.execute("UPDATE shop.locks SET value = '1' WHERE id = 'a'; COMMIT");

            assertThat(victim).succeedsWithin(Calls.TIMEOUT);
        }
        assertThat(SERVER.execute("SELECT value FROM shop.locks WHERE id IN ('a', 'b')"))
                .containsExactly("2", "2");
    }

    @Test
    void a_silent_server_fails_the_call_in_time_and_the_store_recovers() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(SERVER.port())) {
            StateStore store = stores.create(table("state")
                    .with("connectionString", MySqlServer.dsn(proxy.port()))
                    .with("timeoutInSeconds", "1"));
            Calls.await(Mono.defer(store::init).retry(20));
            proxy.swallowReplies();

            assertThat(Calls.failureOf(store.set(write("silent", "1"))))
                    .isInstanceOf(StateStoreUnavailableException.class);

            proxy.passReplies();
            Calls.await(store.set(write("silent", "2")).retry(20));
            assertThat(SERVER.execute("SELECT value FROM shop.state WHERE id = 'silent'"))
                    .containsExactly("2");
        }
    }

    @Test
    void tables_that_are_of_no_use_are_refused_with_the_cure() {
        stores.open(table("state"));
        String columns = " (id VARCHAR(99) PRIMARY KEY, value JSON, isbinary BOOLEAN, eTag VARCHAR(36))";
        SERVER.execute(
                "CREATE TABLE shop.old" + columns + "; CREATE TABLE shop.plain" + columns + " ENGINE = MyISAM;"
                        + " CREATE TABLE shop.orders (id INT); INSERT INTO shop.dapr_metadata VALUES ('inlay-version-newer', '99')");

        Map.of("old", "ADD COLUMN expiredate", "plain", "ENGINE = InnoDB", "orders", "another tableName", "newer", "99")
                .forEach((name, cure) -> assertThat(
                                Calls.failureOf(stores.create(table(name)).init()))
                        .isInstanceOf(PermanentFailure.class)
                        .hasMessageContaining(cure));
    }
}
