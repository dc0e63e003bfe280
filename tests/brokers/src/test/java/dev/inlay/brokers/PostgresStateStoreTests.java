package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.QueryScope;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.internal.workflow.SharedWorkflowIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the kit does not know: Dapr's tables and rows, rights, and the limits of PostgreSQL. */
class PostgresStateStoreTests extends StateTablesTestBase {

    /** What daprd had made before it listed keys. */
    static final Map<String, String> EARLIER_TABLES = Map.of("v1", """
            create table state (key text not null primary key, value jsonb not null, isbinary boolean not null,
              insertdate timestamptz not null default now(), updatedate timestamptz, expiredate timestamptz);
            insert into dapr_metadata values ('migrations', '2');
            insert into state (key, value, isbinary, expiredate) values
              ('json', '{"a":1}', false, null), ('raw', '"aGk="', true, null), ('old', '1', false, now() - interval '1s')
            """, "v2", """
            create table state (key text not null primary key, value bytea not null, etag uuid not null default gen_random_uuid(),
              created_at timestamptz not null default now(), updated_at timestamptz, expires_at timestamptz);
            create index on state (expires_at);
            insert into dapr_metadata values ('migrations-state-v2-', '1');
            insert into state (key, value, expires_at) values
              ('json', '{"a": 1}', null), ('raw', 'hi', null), ('old', '1', now() - interval '1s')
            """);

    private static List<String> structure() {
        return column("""
                select concat_ws(' ', table_name, column_name, data_type, is_nullable, column_default, identity_generation)
                from information_schema.columns where table_schema = 'public'
                union all select indexdef from pg_indexes where schemaname = 'public'
                union all select key || '=' || value from dapr_metadata where key like 'migrations%' order by 1""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void rows_and_tables_are_those_of_dapr(String version) {
        boolean isV1 = version.equals("v1");
        open(version, Map.of());
        List<String> own = structure();
        emptyDatabase();
        sql.execute("create table dapr_metadata (key text not null primary key, value text not null)");
        sql.execute(EARLIER_TABLES.get(version));

        StateStore store = open(version, Map.of());

        assertThat(structure())
                .isEqualTo(own)
                .contains(isV1 ? "migrations=3" : "migrations-state-v2-=2", "state row_id bigint NO BY DEFAULT")
                .contains("CREATE UNIQUE INDEX state_row_id_uidx ON public.state USING btree (row_id)");
        assertThat(get(store, "json").value().bytes()).asString(UTF_8).isEqualTo("{\"a\": 1}");
        assertThat(get(store, "raw").value().bytes()).asString(UTF_8).isEqualTo("hi");
        assertThat(Calls.await(store.get(new StoreGet("old")))).isNull();
        assertThat(column("select " + (isV1 ? "xmin" : "etag") + "::text from state where key = 'raw'"))
                .containsExactly(get(store, "raw").etag());

        Calls.await(store.set(new StoreSet("new", StateValue.raw("hi".getBytes(UTF_8)))));
        Calls.await(store.transact(List.of(set("json", "[1]"), new StoreSet("raw", StateValue.raw(new byte[] {-1})))));

        assertThat(column("select concat_ws(' ', row_id, key, "
                        + (isV1 ? "value, isbinary, updatedate" : "value, updated_at")
                        + " is not null) from state where key <> 'old' order by row_id"))
                .isEqualTo(
                        isV1
                                ? List.of("1 json [1] f t", "3 raw \"/w==\" t t", "4 new \"aGk=\" t f")
                                : List.of("1 json \\x5b315d t", "3 raw \\xff t", "4 new \\x6869 f"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void a_user_without_ddl_rights_is_told_the_script_and_works_with_it(String version) throws IOException {
        String script = new ClassPathResource("dev/inlay/component/postgres/state-" + version + ".sql")
                .getContentAsString(UTF_8);
        StateStore store = create(version, Map.of("user", "restricted"));
        String message = String.valueOf(Calls.failureOf(store.init()).getMessage());
        assertThat(message).contains(script);

        sql.execute(message.substring(message.indexOf('\n'), message.lastIndexOf('\n')));

        Calls.await(store.init());
        Calls.await(store.transact(List.of(set("a", "1"), set("b", "2"))));
        assertThat(get(store, "b").value().bytes()).asString(UTF_8).isEqualTo("2");
    }

    @Test
    void both_versions_work_behind_pgbouncer(@TempDir Path folder) throws IOException {
        try (PgBouncer pooler = new PgBouncer(server.port(), "transaction", 2, folder)) {
            for (String version : List.of("v1", "v2")) {
                StateStore store = open(
                        version,
                        Map.of(
                                "port",
                                Integer.toString(pooler.port()),
                                version.equals("v1") ? "tableName" : "tablePrefix",
                                version));
                StoreSet fence = set("fence", "0");
                Calls.await(Flux.range(0, 20)
                        .flatMap(number -> store.set(set("k" + number, "1")))
                        .then(store.set(fence)));
                List<ExpectedValue> expected = List.of(new ExpectedValue("fence", fence.value()));

                Calls.await(store.transact(List.of(set("fence", "1"), set("k0", "2")), expected));

                assertThat(Calls.failureOf(store.transact(List.of(set("k0", "3")), expected)))
                        .isInstanceOf(UnexpectedValueException.class);
                assertThat(get(store, "k0").value().bytes()).asString(UTF_8).isEqualTo("2");
                assertThat(Calls.result(store.keysLike("k%").count())).isEqualTo(20);
            }
        }
    }

    @Test
    void instances_create_and_write_the_index_of_workflows_together_behind_pgbouncer(@TempDir Path folder)
            throws IOException {
        try (PgBouncer pooler = new PgBouncer(server.port(), "transaction", 2, folder)) {
            Map<String, String> pooled = Map.of("port", Integer.toString(pooler.port()));

            SharedWorkflowIndex.assertIsCreatedTogether(() -> open("v2", pooled));
        }
    }

    @Test
    void an_index_of_workflows_is_unusable_if_another_table_has_its_name() {
        sql.execute("create table state_workflows (id integer primary key)");

        assertThat(Calls.failureOf(((IndexedStore) open("v2", Map.of())).workflowIndex("default/shop")))
                .isInstanceOf(IndexUnusableException.class)
                .hasMessageContainingAll("column", "does not exist");
    }

    @Test
    void the_migration_waits_for_that_of_daprd() throws SQLException {
        sql.execute(
                "create table dapr_metadata (key text primary key, value text); insert into dapr_metadata values ('lock', 'lock')");
        CompletableFuture<Void> started;
        try (Connection daprd = server.database("postgres").getConnection();
                Statement statement = daprd.createStatement()) {
            statement.execute("begin; select from dapr_metadata where key = 'lock' for update");
            started = create("v1", Map.of()).init().toFuture();
            awaitBlocked();
            sql.execute(EARLIER_TABLES.get("v1"));
        }
        assertThat(started).succeedsWithin(Calls.TIMEOUT);
    }

    @Test
    void tables_that_do_not_fit_are_refused_and_stay_as_they_are() {
        open("v1", Map.of());
        List<String> before = structure();

        assertThat(Calls.failureOf(create("v2", Map.of()).init())).hasMessageContaining("tablePrefix in v2");
        assertThat(Calls.failureOf(create("v1", Map.of("tableName", "other")).init()))
                .hasMessageContaining("a metadataTableName of its own");
        assertThat(structure()).isEqualTo(before);
        sql.execute("update dapr_metadata set value = '4' where key = 'migrations'");
        assertThat(Calls.failureOf(create("v1", Map.of()).init())).hasMessageContaining("has format version 4");
        assertThatThrownBy(() -> create("v1", Map.of("tableName", "a b")))
                .isInstanceOf(InvalidComponentException.class);
    }

    @Test
    void expired_rows_are_deleted_and_the_cleanup_is_recorded_for_daprd() {
        StateStore store = open(
                "v2", Map.of("tablePrefix", "public.shop_", "metadataTableName", "meta", "cleanupInterval", "50ms"));
        Calls.await(store.set(set("kept", "1")));
        sql.execute(
                "insert into shop_state (key, value, expires_at) select n, '', 'epoch' from generate_series(1, 2500) n");

        await().atMost(Calls.TIMEOUT)
                .until(() -> column("select key from shop_state").equals(List.of("kept")));
        assertThat(column("select key from meta"))
                .containsExactlyInAnyOrder(
                        "lock", "migrations-state-v2-public.shop_", "last-cleanup-state-v2-public.shop_");
    }

    @Test
    void the_row_of_an_expected_absence_does_not_wait_for_the_hourly_cleanup() {
        StateStore store = open("v2", Map.of());
        sql.execute("insert into dapr_metadata values ('last-cleanup-state-v2-', now()::text)");

        Calls.await(store.transact(List.of(set("data", "1")), List.of(new ExpectedValue("fence", null))));

        await().atMost(Calls.TIMEOUT)
                .until(() -> column("select key from state").equals(List.of("data")));
    }

    @Test
    void an_expected_absence_sees_a_row_that_is_being_inserted() throws SQLException {
        StateStore store = open("v2", Map.of());
        CompletableFuture<Void> late;
        try (Connection other = server.database("postgres").getConnection();
                Statement statement = other.createStatement()) {
            statement.execute("begin; insert into state (key, value) values ('fence', 'theirs')");
            late = store.transact(List.of(set("data", "1")), List.of(new ExpectedValue("fence", null)))
                    .toFuture();
            awaitBlocked();
            statement.execute("commit");
        }
        assertThat(late)
                .failsWithin(Calls.TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(UnexpectedValueException.class);
        assertThat(column("select key from state")).containsExactly("fence");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void a_fenced_save_sees_that_its_fence_is_being_replaced(String version) throws SQLException {
        StateStore store = open(version, Map.of());
        Calls.await(store.bulk(List.of(fence("fence", "old"), fence("model", "new"))));
        CompletableFuture<Void> late;
        try (Connection other = server.database("postgres").getConnection();
                Statement statement = other.createStatement()) {
            statement.execute(
                    "begin; update state set value = (select value from state where key = 'model') where key = 'fence'");
            late = saveBehind(store, fence("fence", "old")).toFuture();
            awaitBlocked();
            statement.execute("commit");
        }
        assertThat(late)
                .failsWithin(Calls.TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(UnexpectedValueException.class);
        assertThat(column("select key from state")).containsExactlyInAnyOrder("fence", "model");
    }

    @ParameterizedTest
    @CsvSource({"v1, expiredate", "v2, expires_at"})
    void fenced_saves_that_share_a_statement_each_fail_alone(String version, String expiry) {
        StateStore store = open(version, Map.of());
        Calls.await(store.bulk(
                List.of(fence("a", "1"), fence("b", "2"), fence("c", "3"), fence("lost", "3"), fence("expired", "5"))));
        sql.execute("update state set " + expiry + " = 'epoch' where key = 'expired'");
        List<StoreSet> fences = List.of(
                fence("a", "1"),
                fence("b", "2"),
                fence("lost", "4"),
                fence("expired", "5"),
                fence("missing", "6"),
                fence("c", "3"));

        List<String> results = Calls.result(Flux.fromIterable(fences)
                .flatMapSequential(fence -> saveBehind(store, fence)
                        .thenReturn("saved")
                        .onErrorReturn(UnexpectedValueException.class, "refused"))
                .collectList());

        assertThat(results).containsExactly("saved", "saved", "refused", "refused", "refused", "saved");
        assertThat(column("select key from state where key like '%.data'"))
                .containsExactlyInAnyOrder("a.data", "b.data", "c.data");
    }

    /** A plan is kept while the table grows, and by the index of the expiry it would read all rows. */
    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void plans_for_a_table_without_statistics_find_rows_by_their_keys(String version) {
        StateStore store = open(version, Map.of());
        Calls.await(store.bulk(IntStream.range(0, 1_000)
                .<StoreOperation>mapToObj(number -> fence("an actor with a long name " + number, "1"))
                .toList()));
        Calls.await(store.set(fence("fence", "1")));
        Calls.await(saveBehind(store, fence("fence", "1")));
        Calls.await(
                store.bulkGet(List.of(new StoreGet("a"), new StoreGet("b")), 2).then());
        // A connection reports its statistics when it ends.
        Calls.await(store.close());

        String scans = "select indexrelname from pg_stat_user_indexes where relname = 'state' and idx_scan > ";
        await().atMost(Calls.TIMEOUT).until(() -> !column(scans + 1).isEmpty());
        assertThat(column(scans + 0)).containsExactly("state_pkey");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void a_transaction_that_has_waited_deletes_what_the_other_one_has_inserted(String version) throws SQLException {
        StateStore store = open(version, Map.of());
        Calls.await(store.bulk(List.of(set("count", "0"), set("model", "1"))));
        CompletableFuture<Void> clear;
        try (Connection other = server.database("postgres").getConnection();
                Statement statement = other.createStatement()) {
            statement.execute("begin; update state set value = '1' where key = 'count';"
                    + " update state set key = 'item' where key = 'model'");
            clear = store.transact(List.of(set("count", "0"), new StoreDelete("item"), new StoreDelete("never")))
                    .toFuture();
            awaitBlocked();
            statement.execute("commit");
        }
        assertThat(clear).succeedsWithin(Calls.TIMEOUT);
        assertThat(get(store, "count").value().bytes()).asString(UTF_8).isEqualTo("0");
        assertThat(Calls.result(store.keysLike("%").collectList())).containsExactly("count");
    }

    @Test
    void what_postgresql_cannot_store_fails_alone() {
        StateStore store = open("v1", Map.of());

        Throwable failure = Calls.failureOf(
                store.bulk(List.of(set("a", "1"), set("zero\0", "1"), set("value", "\"\\u0000\""), set("a", "2"))));

        assertThat(failure)
                .hasMessageContaining("U+0000")
                .isInstanceOfSatisfying(
                        BulkStateException.class,
                        bulk -> assertThat(bulk.failures()).containsOnlyKeys("zero\0", "value"));
        assertThat(column("select key || value::text from state")).containsExactly("a2");
        assertThat(Calls.failureOf(store.bulk(List.of(set("cut", "\"\\ud83d\"")))))
                .hasMessageContaining("half of a surrogate pair")
                .hasMessageNotContaining("U+0000");
    }

    @Test
    void reads_that_share_a_statement_each_get_their_own_value_or_failure() {
        StateStore store = open("v1", Map.of("maxConns", "2"));
        sql.execute("""
                insert into state (key, value, isbinary, expiredate) values ('a', '1', false, null), ('NULL', '2', false, null),
                  ('{"\\,', '3', false, null), ('damaged', '4', true, null), ('old', '5', false, 'epoch'),
                  ('large', to_jsonb(repeat('x', 5 << 20)), false, null)""");
        List<String> keys = List.of("a", "a", "a", "a", "NULL", "{\"\\,", "damaged", "old", "none", "large");

        assertThat(readAtOnce(store, keys))
                .containsExactly("1", "1", "1", "1", "2", "3", "failed", "absent", "absent", "\"xxx");
        assertThat(readAtOnce(store, List.of("a", "a", "a", "zero\0", "none", "NULL")))
                .containsExactly("1", "1", "1", "failed", "absent", "2");
    }

    @Test
    void a_damaged_row_fails_alone() {
        StateStore store = open("v1", Map.of());
        sql.execute("insert into state (key, value, isbinary) values ('a', '1', false), ('damaged', '\"?\"', true)");

        assertThat(Calls.failureOf(store.get(new StoreGet("damaged"))))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContaining("no string in base64");
        assertThat(Calls.result(store.bulkGet(List.of(new StoreGet("a"), new StoreGet("damaged")), 1)
                        .map(result -> result.key() + " " + (result.value() != null))
                        .collectList()))
                .containsExactlyInAnyOrder("a true", "damaged false");
    }

    @Test
    void long_results_are_complete() {
        StateStore store = open("v2", Map.of());
        List<String> keys =
                IntStream.range(0, 2100).mapToObj(number -> "k" + number).toList();
        Calls.await(store.bulk(
                keys.stream().<StoreOperation>map(key -> set(key, "1")).toList()));
        sql.execute("update state set value = repeat('x', 1 << 21)::bytea where key in ('k1', 'k2', 'k3')");

        assertThat(Calls.result(store.keysLike("k%").collectList()))
                .hasSize(2100)
                .doesNotHaveDuplicates();
        assertThat(Calls.result(store.bulkGet(keys.stream().map(StoreGet::new).toList(), 2)
                        .collectList()))
                .hasSize(2100)
                .allMatch(result -> result.value() != null);
    }

    @Test
    void the_pages_of_a_query_have_only_the_keys_of_its_application() {
        StateStore store = open("v1", Map.of());
        Calls.await(store.bulk(List.of(set("bank||a", "{}"), set("blog||a", "{}"), set("blog_||a", "{}"))));
        StateQuery first = QueryScope.restrict(new StateQuery(null, List.of(), 1, null, Map.of()), "blog_||");

        assertThat(Calls.result(store.query(first)).items())
                .extracting(StoreGetResult::key)
                .containsExactly("blog_||a");
    }

    @Test
    void queries_compare_numbers_as_numbers_and_keep_texts_as_they_are() {
        StateStore store = open("v1", Map.of());
        Calls.await(store.bulk(List.of(
                set("nine", "{\"n\":9}"),
                set("ten", "{\"n\":10,\"o'\":{\"$1\":\"\\\\'; $2\"}}"),
                set("old", "{\"n\":11}"))));
        sql.execute("update state set expiredate = 'epoch' where key = 'old'");

        for (Compare filter :
                List.of(new Compare(Operator.GT, "n", 9.5), new Compare(Operator.EQ, "o'.$1", "\\'; $2"))) {
            assertThat(Calls.result(store.query(new StateQuery(filter, List.of(), 0, null, Map.of())))
                            .items())
                    .extracting(StoreGetResult::key)
                    .containsExactly("ten");
        }
    }

    @Test
    void acknowledged_writes_survive_a_crash_and_the_store_recovers() throws IOException {
        StateStore store = open("v2", Map.of("maxConns", "2"));
        Calls.await(Flux.range(0, 200)
                .flatMap(number -> store.set(set("k" + number, "1")))
                .then());
        assertThat(column("select distinct xmin::text from state"))
                .as("commits")
                .hasSizeLessThan(200);

        server.kill();
        StoreSet first = new StoreSet(
                "after",
                StateValue.raw(new byte[0]),
                null,
                Concurrency.FIRST_WRITE,
                Consistency.STRONG,
                null,
                Map.of());
        Throwable failure = Calls.failureOf(store.set(first));
        server.restart();

        assertThat(failure).isInstanceOf(StateStoreUnavailableException.class);
        await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> Calls.await(store.set(first)));
        assertThat(column("select key from state")).hasSize(201);
    }

    private static void awaitBlocked() {
        await().atMost(Calls.TIMEOUT)
                .until(() -> !column("select locktype from pg_locks where not granted")
                        .isEmpty());
    }

    private static StoreSet fence(String key, String name) {
        return new StoreSet(key, StateValue.raw(name.getBytes(UTF_8)));
    }

    private static Mono<Void> saveBehind(StateStore store, StoreSet fence) {
        return store.transact(
                List.of(set(fence.key() + ".data", "1")), List.of(new ExpectedValue(fence.key(), fence.value())));
    }

    /** The beginning of each value. Each reader then overwrites its bytes. */
    private static List<String> readAtOnce(StateStore store, List<String> keys) {
        return Calls.result(Flux.fromIterable(keys)
                .flatMapSequential(key -> store.get(new StoreGet(key))
                        .map(stored -> {
                            byte[] bytes = stored.value().bytes();
                            String beginning = new String(bytes, 0, Math.min(4, bytes.length), UTF_8);
                            bytes[0] = '?';
                            return beginning;
                        })
                        .defaultIfEmpty("absent")
                        .onErrorReturn("failed"))
                .collectList());
    }
}
