package dev.inlay.services.mysql;

import static dev.inlay.services.mysql.Stores.read;
import static dev.inlay.services.mysql.Stores.stored;
import static dev.inlay.services.mysql.Stores.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table that daprd has created and written, from the fixture {@code state-mysql.sql}. */
class StoredMySqlStateTests {

    private static final MySqlServer SERVER = MySqlServer.shared();

    @RegisterExtension
    final Stores stores = new Stores();

    private StateStore open(String schema, String charset) throws IOException {
        try (InputStream dump = Objects.requireNonNull(getClass().getResourceAsStream("state-mysql.sql"))) {
            SERVER.execute("CREATE DATABASE " + schema + " CHARACTER SET " + charset + "; USE " + schema + ";\n"
                    + new String(dump.readAllBytes(), UTF_8));
        }
        return stores.open(SERVER.manifest(schema));
    }

    @Test
    void what_daprd_has_written_is_read_and_can_be_replaced() throws IOException {
        StateStore store = open("written", "utf8mb4");

        StoredValue order = stored(store, "app||order");
        assertThat(read(store, "app||order")).isEqualTo("{\"id\":1,\"name\":\"käse\"}");
        assertThat(order.value().json()).isTrue();
        assertThat(order.etag()).isEqualTo("5922ab3d-f246-4530-9da0-4f8d48ed0c45");
        assertThat(order.expiresAt()).isNull();
        assertThat(stored(store, "app||bytes").value().bytes()).containsExactly(0, 1, 0xff, 0x80);
        assertThat(stored(store, "app||long").expiresAt()).isEqualTo("2037-06-11T00:02:13Z");

        Calls.await(store.set(write("app||order", "2", order.etag(), Concurrency.FIRST_WRITE, null)));
        assertThat(read(store, "app||order")).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"latin1", "utf8mb4"})
    void a_similar_key_neither_reads_nor_changes_the_value_of_another(String charset) throws IOException {
        StateStore store = open("similar_" + charset, charset);
        String etag = stored(store, "app||order").etag();

        for (String key : List.of("app||Order", "app||órder")) {
            assertThat(read(store, key)).isNull();
            assertThat(Calls.result(store.bulkGet(List.of(new StoreGet(key)), 1).count()))
                    .isZero();
            assertThat(Calls.result(store.keysLike(key).count())).isZero();
            Calls.await(store.delete(new StoreDelete(key)));
            assertThat(Calls.failureOf(store.set(write(key, "2", etag, Concurrency.FIRST_WRITE, null))))
                    .isInstanceOf(EtagMismatchException.class);
            for (Concurrency concurrency : Concurrency.values()) {
                assertThat(Calls.failureOf(store.set(write(key, "2", null, concurrency, null))))
                        .hasMessageContaining("cure: ALTER TABLE");
            }
        }
        // Whether this is the same row depends on the server's default collation.
        Calls.await(store.set(write("app||order ", "2")).onErrorComplete());

        assertThat(stored(store, "app||order").etag()).isEqualTo(etag);
    }

    @Test
    void keys_that_the_table_cannot_hold_are_absent_until_the_cure_is_applied() throws IOException {
        StateStore store = open("cured", "latin1");
        assertThat(read(store, "app||注文")).isNull();
        Calls.await(store.delete(new StoreDelete("app||注文")));
        List<StoreGet> both = List.of(new StoreGet("app||注文"), new StoreGet("app||order"));
        assertThat(Calls.result(store.bulkGet(both, 1).map(StoreGetResult::key).collectList()))
                .containsExactly("app||order");
        assertThat(Calls.failureOf(store.set(write("k".repeat(256), "1")))).hasMessageContaining("at most 255");

        String message =
                String.valueOf(Calls.failureOf(store.set(write("app||注文", "1"))).getMessage());
        SERVER.execute("USE cured; " + message.substring(message.indexOf("ALTER TABLE"), message.length() - 1));

        Calls.await(store.transact(List.of(write("app||注文", "1"), write("app||Order", "2"))));
        assertThat(Calls.result(store.keysLike("app||%").count())).isEqualTo(5);
    }
}
