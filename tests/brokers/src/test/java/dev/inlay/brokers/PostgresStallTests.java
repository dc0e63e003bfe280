package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.Component;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** Calls that time out leave no growing number of server processes. The server is not shared, because all its commits stall. */
class PostgresStallTests {

    private static final int CONNECTIONS = 2;
    private static final String WAITING =
            "select count(*) from pg_stat_activity where datname = current_database() and ? in (wait_event, wait_event_type)";

    private static PostgresServer server;

    private String database;
    private JdbcTemplate sql;
    private PgBouncer pooler;
    private Component component;

    @BeforeAll
    static void startServer() throws IOException {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void createDatabase(@TempDir Path folder) throws IOException, SQLException {
        database = server.createDatabase();
        sql = new JdbcTemplate(server.database(database));
        pooler = new PgBouncer(server.port(), "transaction", 10, folder);
    }

    @AfterEach
    void close() {
        requireStandby("");
        if (component != null) {
            Calls.await(component.close());
        }
        if (pooler != null) {
            pooler.close();
        }
    }

    private void requireStandby(String name) {
        sql.execute("alter system set synchronous_standby_names = '" + name + "'");
        sql.execute("select pg_reload_conf()");
    }

    private <T extends Component> T open(TestManifest manifest, Class<T> type, boolean isPooled) {
        T created = manifest.with(
                        "connectionString",
                        "postgres://postgres@127.0.0.1:" + (isPooled ? pooler.port() : server.port()) + "/" + database
                                + "?connect_timeout=30")
                .with("timeout", "500ms")
                .with("maxConns", String.valueOf(CONNECTIONS))
                .create(type);
        component = created;
        eventually(created::init);
        return created;
    }

    /** The timeout is too short for a busy machine. */
    private static void eventually(Supplier<Mono<?>> call) {
        await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> Calls.await(call.get()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsThatWaitForAStandbyAreLimitedAndStayInvisible(boolean isPooled) {
        StateStore store = open(TestManifest.of("state.postgresql"), StateStore.class, isPooled);
        AtomicInteger keys = new AtomicInteger();
        Supplier<Mono<?>> save =
                () -> store.set(new StoreSet("key" + keys.incrementAndGet(), StateValue.json(new byte[] {'1'})));
        requireStandby("away");
        await().atMost(Calls.TIMEOUT).until(() -> {
            Calls.await(save.get().onErrorComplete());
            return sql.queryForObject(WAITING, Integer.class, "SyncRep") > 0;
        });
        List<String> replicated = sql.queryForList("select key from state", String.class);

        await().atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(Calls.failureOf(save.get()))
                        .hasMessageContaining("commits wait for a synchronous standby"));
        await().during(Duration.ofSeconds(2))
                .atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(Calls.failureOf(save.get())).hasMessageContaining("PostgreSQL"));

        assertThat(sql.queryForObject(WAITING, Integer.class, "SyncRep")).isEqualTo(CONNECTIONS);
        assertThat(sql.queryForList("select key from state", String.class)).isEqualTo(replicated);
        requireStandby("");
        eventually(save);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void processesThatWaitForALockAreTerminated(boolean isPooled) throws SQLException {
        sql.execute("create table settings (key text, value text, version text, metadata json)");
        ConfigurationStore store = open(
                TestManifest.of("configuration.postgresql").with("table", "settings"),
                ConfigurationStore.class,
                isPooled);
        Supplier<Mono<?>> read = () -> store.get(Set.of(), Map.of());

        try (Connection holder = server.database(database).getConnection();
                Statement statement = holder.createStatement()) {
            statement.execute("begin; lock table settings");
            for (int i = 0; i < 3 * CONNECTIONS; i++) {
                assertThat(Calls.failureOf(read.get())).hasMessageContaining("PostgreSQL");
            }

            await().atMost(Calls.TIMEOUT)
                    .untilAsserted(() -> assertThat(sql.queryForObject(WAITING, Integer.class, "Lock"))
                            .isLessThanOrEqualTo(CONNECTIONS));
            eventually(store::ping);
            statement.execute("commit");
        }
        eventually(read);
    }
}
