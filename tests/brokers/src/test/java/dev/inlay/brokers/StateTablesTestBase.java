package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.jdbc.core.JdbcTemplate;

/** Opens state stores in a schema that is empty for each test. The role {@code restricted} may only use that schema. */
abstract class StateTablesTestBase {

    static PostgresServer server;
    static JdbcTemplate sql;

    private final List<StateStore> stores = new ArrayList<>();

    @BeforeAll
    static void startServer() throws IOException {
        server = PostgresServer.start();
        sql = new JdbcTemplate(server.database("postgres"));
        sql.execute("create role restricted login");
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void emptyDatabase() {
        sql.execute("drop schema public cascade; create schema public; grant usage on schema public to restricted");
    }

    @AfterEach
    void closeStores() {
        stores.forEach(store -> Calls.await(store.close()));
    }

    StateStore create(String version, Map<String, String> fields) {
        Map<String, String> metadata = new HashMap<>(fields);
        metadata.put("connectionString", server.url("postgres"));
        StateStore store = PostgresStores.create(version, metadata);
        stores.add(store);
        return store;
    }

    StateStore open(String version, Map<String, String> fields) {
        StateStore store = create(version, fields);
        Calls.await(store.init());
        return store;
    }

    static StoreSet set(String key, String json) {
        return new StoreSet(key, StateValue.json(json.getBytes(UTF_8)));
    }

    static StoredValue get(StateStore store, String key) {
        return Calls.result(store.get(new StoreGet(key)));
    }

    static List<String> column(String query) {
        return sql.queryForList(query, String.class);
    }
}
