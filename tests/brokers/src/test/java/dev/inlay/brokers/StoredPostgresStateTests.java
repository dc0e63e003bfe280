package dev.inlay.brokers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.workflow.StoredWorkflowIndex;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of both versions of {@code state.postgresql}, as the release has created and written them. */
@ExtendWith(SharedPostgres.class)
@SuppressWarnings("NullAway.Init")
class StoredPostgresStateTests {

    private final PostgresServer server;

    private LoadedDatabase database;
    private StateStore store;

    record Order(String product, int count) {}

    StoredPostgresStateTests(PostgresServer server) {
        this.server = server;
    }

    private void load(String version) throws IOException, SQLException {
        database = LoadedDatabase.of(server, "cedbf669/state-postgresql-" + version + ".sql");
        store = PostgresStores.create(version, database.metadata());
    }

    @AfterEach
    void close() {
        Calls.await(store.close());
    }

    @ParameterizedTest
    @CsvSource({"v1, expiredate, 2036-12-24T11:09:15.23856Z", "v2, expires_at, 2036-12-24T11:09:15.835057Z"})
    void state_opens_with_its_values_and_its_expiry(String version, String column, Instant expiry) throws Exception {
        load(version);
        // The server's clock cannot be set, so the expiry moves.
        database.sql().execute("update state set %1$s = %1$s + interval '876000 hours'".formatted(column));

        Calls.await(store.init());

        assertThat(read("order", Order.class)).isEqualTo(new Order("Grüntee", 3));
        assertThat(read("session", String.class)).isEqualTo("ann");
        assertThat(read("claim", Integer.class)).isEqualTo(7);
        assertThat(read("stock", int[].class)).containsExactly(1, 2);
        assertThat(get("picture").value().bytes()).containsExactly(0, -1, 't', 'e', 'a');
        assertThat(get("session").expiresAt()).isEqualTo(expiry.plus(Duration.ofDays(36_500)));
        assertThat(get("order").expiresAt()).isNull();
        Calls.await(store.set(new StoreSet("shop||new", StateValue.raw(new byte[1]))));
        assertThat(Calls.result(store.keysLike("shop||%").count())).isEqualTo(6);
    }

    /** In v1 it is the id of the row's transaction, which no dump has. */
    @Test
    void a_value_of_v2_keeps_its_etag() throws Exception {
        load("v2");

        Calls.await(store.init());

        assertThat(get("order").etag()).isEqualTo("f8de0ee9-3fbc-489a-b8bd-c91a8ebe25aa");
    }

    @ParameterizedTest
    @CsvSource({"v1, 3", "v2, 2"})
    void a_newer_table_is_refused_and_stays_as_it_is(String version, int supported) throws Exception {
        load(version);
        database.sql().execute("update dapr_metadata set value = '99' where key like 'migrations%'");
        List<String> before = database.rows("state");

        assertThat(Calls.failureOf(store.init()))
                .hasMessageContainingAll("format version 99", "up to " + supported, "cure:");

        assertThat(database.rows("state")).hasSize(5).isEqualTo(before);
    }

    @Test
    void the_index_of_workflows_opens_with_its_rows_and_tombstones() throws Exception {
        database = LoadedDatabase.of(server, "after-cedbf669/workflow-index-postgresql.sql");
        store = PostgresStores.create("v2", database.metadata());

        Calls.await(store.init());

        StoredWorkflowIndex.assertOpens(store);
    }

    private StoredValue get(String key) {
        return Calls.result(store.get(new StoreGet("shop||" + key)));
    }

    private <T> T read(String key, Class<T> type) {
        return requireNonNull(JsonCodec.standard().decode(get(key).value().bytes(), type));
    }
}
