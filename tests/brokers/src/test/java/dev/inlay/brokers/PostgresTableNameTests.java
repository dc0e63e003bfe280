package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.PermanentFailure;
import dev.inlay.component.postgres.internal.PostgresBrokerFactory;
import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.component.postgres.internal.PostgresLockStoreFactory;
import dev.inlay.component.postgres.internal.PostgresStateStoreFactory;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/** Which names the tables get, beside those of the application and of earlier releases. */
class PostgresTableNameTests extends StateTablesTestBase {

    @ParameterizedTest
    @CsvSource({
        "v1, table state (key text), tableName",
        "v2, table state (expires_at date), tablePrefix",
        "v2, view state as select 1, tablePrefix",
        "v2, type state as enum (), tablePrefix",
        "v2, table dapr_metadata (id int), metadataTableName"
    })
    void a_name_that_is_taken_is_refused_at_once_and_the_prefix_avoids_it(String version, String object, String cure) {
        sql.execute("create " + object);
        String columns = "select table_name || column_name from information_schema.columns"
                + " where table_schema = 'public' and table_name !~ '^inlay_'";
        List<String> before = column(columns);

        assertIsRefusedForGood(create(version, Map.of()), cure);

        Calls.await(open(version, Map.of("prefixNewTables", "true")).set(set("a", "1")));
        assertThat(get(open(version, Map.of()), "a").value().bytes())
                .asString(UTF_8)
                .isEqualTo("1");
        assertThat(column(columns)).isEqualTo(before);
    }

    @Test
    void the_other_components_refuse_a_taken_name_of_any_of_their_tables() {
        for (ComponentFactory factory : List.of(
                new PostgresLockStoreFactory(), new PostgresBrokerFactory(), new PostgresClusterStoreFactory())) {
            ComponentContext context = TestManifest.of(factory)
                    .with(Map.of("connectionString", server.url("postgres")))
                    .context();
            emptyDatabase();
            Component first = factory.create(context);
            Calls.await(first.init());
            Calls.await(first.close());

            assertThat(tables()).isNotEmpty().allSatisfy(table -> {
                emptyDatabase();
                sql.execute("create table " + table + " (own int)");
                Component refused = factory.create(context);
                assertIsRefusedForGood(refused, "tablePrefix");
                Calls.await(refused.close());
                assertThat(tables()).containsExactly(table);
            });
        }
    }

    private static void assertIsRefusedForGood(Component component, String cure) {
        assertThat(Calls.failureOf(component.init()))
                .hasMessageContainingAll("the database already has", cure)
                .matches(failure -> failure instanceof PermanentFailure known && known.isPermanent());
    }

    private static List<String> tables() {
        return column("select tablename from pg_tables where schemaname = 'public' order by 1");
    }

    @ParameterizedTest
    @CsvSource({"true, inlay_metadata, inlay_state", "false, dapr_metadata, state"})
    void instances_with_and_without_the_prefix_that_start_together_use_the_tables_of_the_first(
            boolean prefixes, String metadata, String state) throws SQLException {
        StateStore first = create("v2", Map.of("prefixNewTables", String.valueOf(prefixes)));
        StateStore second = create("v2", Map.of("prefixNewTables", String.valueOf(!prefixes)));
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        try (Connection other = server.database("postgres").getConnection();
                Statement statement = other.createStatement()) {
            statement.execute("select pg_advisory_lock(5317500600002)");
            for (StateStore store : List.of(first, second)) {
                starts.add(store.init().toFuture());
                await().atMost(Calls.TIMEOUT)
                        .until(() -> column("select locktype from pg_locks where not granted")
                                        .size()
                                == starts.size());
            }
        }
        starts.forEach(start -> assertThat(start).succeedsWithin(Calls.TIMEOUT));

        Calls.await(first.set(set("a", "1")));
        assertThat(get(second, "a").value().bytes()).asString(UTF_8).isEqualTo("1");
        assertThat(tables()).containsExactly(metadata, state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "inlay_state"})
    void if_an_earlier_release_has_added_its_table_an_application_uses_the_one_with_its_values(String table)
            throws IOException {
        open("v2", Map.of("prefixNewTables", "true"));
        sql.execute(new ClassPathResource("dev/inlay/component/postgres/state-v2.sql").getContentAsString(UTF_8));
        String key =
                TestManifest.of(new PostgresStateStoreFactory()).context().app().appId() + "||a";
        sql.update("insert into " + table + " (key, value) values (?, '1')", key);

        assertThat(get(open("v2", Map.of()), key).value().bytes())
                .asString(UTF_8)
                .isEqualTo("1");
    }

    @Test
    void the_values_of_an_earlier_release_are_found_by_their_own_key_prefix() throws IOException {
        open("v2", Map.of("prefixNewTables", "true"));
        sql.execute(new ClassPathResource("dev/inlay/component/postgres/state-v2.sql").getContentAsString(UTF_8));
        sql.execute(
                "insert into state (key, value) values ('shared||a', '1'), ('a', '1'); insert into inlay_state (key, value) values ('other||a', '2')");

        assertThat(get(open("v2", Map.of("keyPrefix", "shared")), "shared||a")).isNotNull();
        assertThat(get(open("v2", Map.of("keyPrefix", "none")), "a")).isNotNull();
    }

    @Test
    void a_store_keeps_its_table_beside_one_that_is_configured_with_the_prefixed_names() {
        Calls.await(open("v2", Map.of()).set(set("a", "1")));
        open("v2", Map.of("tablePrefix", "inlay_", "metadataTableName", "inlay_metadata"));

        assertThat(get(open("v2", Map.of()), "a").value().bytes())
                .asString(UTF_8)
                .isEqualTo("1");
    }

    @Test
    void a_table_may_have_a_name_that_no_type_can_have() {
        open("v1", Map.of("tableName", "Position"));

        assertThat(tables()).contains("position");
    }

    @Test
    void a_missing_grant_does_not_lead_to_new_tables() {
        open("v2", Map.of());
        sql.execute("grant create on schema public to restricted");

        assertThat(Calls.failureOf(create("v2", Map.of("user", "restricted", "prefixNewTables", "true"))
                        .init()))
                .hasMessageContaining("permission denied for table dapr_metadata");
    }

    @Test
    void the_prefixed_tables_have_their_stored_marks() {
        open("v2", Map.of("prefixNewTables", "true"));

        assertThat(column("select key || '=' || value from inlay_metadata"))
                .contains("default-names=true", "migrations-state-v2-inlay_=2");
    }
}
