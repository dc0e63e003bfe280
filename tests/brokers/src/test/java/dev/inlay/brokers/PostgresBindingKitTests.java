package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.JsonCodec;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.internal.postgres.PostgresPair;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bindings.postgresql} on a real server. */
class PostgresBindingKitTests extends OutputBindingKit {

    /** Expressions, and the JSON that daprd makes of them. */
    private static final List<List<String>> VALUES = List.of(
            List.of("null::int, true, 1::int2, 2, 9007199254740993", "null,true,1,2,9007199254740993"),
            List.of("1.5::float4, 0.1::float8, 1e300::float8, 12.50, 'NaN'::numeric", "1.5,0.1,1e+300,12.50,\"NaN\""),
            List.of("'kä\"se', 'a'::varchar, 'a'::char(2), '\\x00ff'::bytea", "\"kä\\\"se\",\"a\",\"a \",\"AP8=\""),
            List.of("'{\"a\": [1]}'::json, '[1, null]'::jsonb", "{\"a\":[1]},[1,null]"),
            List.of(
                    "date '2024-02-29', timestamp '2024-02-29 01:02:03.45', timestamptz '2024-02-29 01:02:00+05:30'",
                    "\"2024-02-29T00:00:00Z\",\"2024-02-29T01:02:03.45Z\",\"2024-02-28T19:32:00Z\""),
            List.of(
                    "time '00:00:01.5', interval '1 year 2 mons -3 days -00:00:02'",
                    "{\"Microseconds\":1500000,\"Valid\":true},"
                            + "{\"Microseconds\":-2000000,\"Days\":-3,\"Months\":14,\"Valid\":true}"),
            List.of(
                    "'00010203-0405-0607-0809-0a0b0c0d0eff'::uuid, '10.0.0.1'::inet, 'red'::colour",
                    "[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,255],\"10.0.0.1/32\",\"red\""),
            List.of(
                    "array[[1, 2], [3, null]], array['a,\"b', 'NULL', '', null], '{}'::int[], array['{\"a\":1}'::jsonb]",
                    "[1,2,3,null],[\"a,\\\"b\",\"NULL\",\"\",null],[],[{\"a\":1}]"));

    private static final String TYPED =
            "select $1::int, $2::numeric, $3::date::text, $4::uuid::text, $5::bool, $6::jsonb,"
                    + " $7::jsonb, $8::text[], $9::int, 2 = any($10), $11::colour, $12::jsonb";
    private static final String PARAMS = """
            [1.0, 0.25, "2024-02-29", "00010203-0405-0607-0809-0a0b0c0d0eff", true, {"a": 1}, [], ["a\\"\\\\", null], null, [1, 2],
             "red", [1]]""";
    private static final String TYPED_ROWS =
            "[[1,0.25,\"2024-02-29\",\"00010203-0405-0607-0809-0a0b0c0d0eff\",true,{\"a\":1},"
                    + "[],[\"a\\\"\\\\\",null],null,true,\"red\",[1]]]";

    private static PostgresPair servers;

    private final List<OutputBinding> others = new ArrayList<>();

    @BeforeAll
    static void startServers(@TempDir Path folder) throws IOException, SQLException {
        servers = PostgresServer.startPair(folder);
        servers.execute(
                "postgres",
                "create table payloads (data bytea); create type colour as enum ('red'); create role clerk;"
                        + " create table orders (orderid int, customer text, price float)");
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    @AfterEach
    void closeOthers() {
        others.forEach(other -> Calls.await(other.close()));
    }

    private static String url(int port) {
        return "postgres://postgres@127.0.0.1:" + port + "/postgres?sslmode=disable";
    }

    private static TestManifest manifest() {
        return TestManifest.of("bindings.postgresql")
                .with("connectionString", url(servers.address().port()));
    }

    private OutputBinding open(TestManifest manifest) {
        OutputBinding other = manifest.create(OutputBinding.class);
        others.add(other);
        Calls.await(other.init());
        return other;
    }

    @Override
    protected OutputBinding createBinding() throws SQLException {
        servers.execute("postgres", "delete from payloads; delete from orders");
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest().with("user", "nobody").with("password", wrongSecret).create(OutputBinding.class);
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return request(
                "exec",
                "insert into payloads values ($1)",
                "[\"\\\\x" + HexFormat.of().formatHex(payload) + "\"]");
    }

    @Override
    protected List<byte[]> written() throws SQLException {
        String all = servers.execute(
                "postgres", "select coalesce(string_agg(encode(data, 'hex') || ';', ''), '') from payloads");
        return Pattern.compile("(\\w*+);")
                .matcher(all)
                .results()
                .map(each -> HexFormat.of().parseHex(each.group(1)))
                .toList();
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        return List.of(
                request("exec", "", ""),
                request("exec", "selec 1", ""),
                request("exec", "select 'open", ""),
                request("query", "select $1::int", "{}"),
                request("query", "select $1::int", ""),
                request("query", "select $1::int", "[1, 2]"),
                request("query", "select 1", "[1]"),
                request("query", "select $1::int", "[\"1; delete from payloads\"]"),
                request("exec", "select $1::int[]; insert into payloads values ('a')", "[[1]]"),
                request("exec", "begin; insert into payloads values ('a')", ""),
                request("exec", "begin; insert into payloads values ('a'); select 1 / 0", ""));
    }

    @Override
    protected Failover plannedFailover() throws Exception {
        servers.ensureStandby();
        return servers;
    }

    private static BindingRequest request(String operation, String sql, String params) {
        return new BindingRequest(operation, new byte[0], Map.of("sql", sql, "params", params));
    }

    private static String query(OutputBinding binding, String sql, String params) {
        return new String(
                Calls.result(binding.invoke(request("query", sql, params))).data(), UTF_8);
    }

    private static Map<String, String> exec(OutputBinding binding, String sql) {
        return Calls.result(binding.invoke(request("exec", sql, ""))).metadata();
    }

    @Test
    void the_statement_of_daprs_quickstart_works_and_rows_are_counted() {
        String sql = "insert into orders (orderid, customer, price) values (1, 'John Smith', 100.32);";

        assertThat(exec(binding(), sql))
                .containsAllEntriesOf(Map.of("operation", "exec", "sql", sql, "rows-affected", "1"))
                .containsKeys("start-time", "end-time", "duration");
        assertThat(query(binding(), "select * from orders", "")).isEqualTo("[[1,\"John Smith\",100.32]]");
        assertThat(exec(binding(), sql + "update orders set price = 1")).containsEntry("rows-affected", "2");
        assertThat(exec(binding(), "begin; delete from orders; commit")).containsEntry("rows-affected", "0");
        assertThat(exec(binding(), "vacuum orders")).containsEntry("rows-affected", "0");
        assertThat(query(binding(), "select * from orders", "")).isEqualTo("[]");
    }

    @Test
    void a_script_that_is_refused_as_read_only_after_a_commit_is_not_repeated() {
        String script = "begin; insert into orders values (1); commit; begin read only; delete from orders";

        assertThat(Calls.failureOf(binding().invoke(request("exec", script, ""))))
                .hasMessageContaining("read-only");

        assertThat(query(binding(), "select count(*) from orders", "")).isEqualTo("[[1]]");
    }

    @Test
    void values_and_parameters_of_the_usual_types_are_converted() {
        VALUES.forEach(each ->
                assertThat(query(binding(), "select " + each.get(0), "")).isEqualTo("[[" + each.get(1) + "]]"));
        assertThat(query(binding(), TYPED, PARAMS)).isEqualTo(TYPED_ROWS);
        assertThat(query(binding(), "select 'infinity'::date, 'Infinity'::float8, point(1, 2)", ""))
                .isEqualTo("[[\"infinity\",\"Infinity\",\"(1,2)\"]]");
    }

    @Test
    void bytes_are_base64_also_if_the_server_escapes_them() {
        OutputBinding binding = open(manifest());

        assertThat(query(
                        binding,
                        "select set_config('bytea_output', 'escape', true), $1::text::bytea, array[$1::text::bytea]",
                        "[\"\\\\x5c7800ff61\"]"))
                .isEqualTo("[[\"escape\",\"XHgA/2E=\",[\"XHgA/2E=\"]]]");
    }

    @Test
    void daprd_converts_them_in_the_same_way(@TempDir Path folder) throws IOException {
        try (Daprd daprd = Daprd.withAppId("app")
                .environment("TZ", "UTC")
                .resource("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: db}
                spec: {type: bindings.postgres, version: v1, metadata: [{name: url, value: "%s"}]}
                """.formatted(url(servers.address().port())))
                .start(folder)) {
            BinaryOperator<String> query = (sql, params) -> {
                Object body = Map.of("operation", "query", "metadata", Map.of("sql", sql, "params", params));
                String json = new String(JsonCodec.standard().encode(body), UTF_8);
                return new String(daprd.send("POST", "/v1.0/bindings/db", json).body(), UTF_8);
            };
            VALUES.forEach(
                    each -> assertThat(query.apply("select " + each.get(0), "")).isEqualTo("[[" + each.get(1) + "]]"));
            assertThat(query.apply(TYPED, PARAMS)).isEqualTo(TYPED_ROWS);
        }
    }

    @Test
    void a_script_whose_connection_breaks_after_a_commit_is_not_repeated() {
        String script = "begin; insert into orders values (1); commit; select pg_terminate_backend(pg_backend_pid())";

        Calls.failureOf(binding().invoke(request("exec", script, "")));

        assertThat(query(binding(), "select count(*) from orders", "")).isEqualTo("[[1]]");
    }

    @Test
    void a_session_keeps_nothing_for_the_next_call() {
        assertSessionIsReset(
                open(manifest().with("connectionString", url(servers.address().port()) + "&search_path=own")));
    }

    @Test
    void nor_does_it_behind_a_pooler(@TempDir Path folder) throws IOException {
        try (PgBouncer pooler = new PgBouncer(servers.primaryPort(), "transaction", 1, folder)) {
            OutputBinding binding = open(manifest().with("connectionString", url(pooler.port()) + "&search_path=own"));
            assertSessionIsReset(binding);
            assertThat(query(binding, "select $1::int[], $2::json", "[[1], [2]]"))
                    .isEqualTo("[[[1],[2]]]");
        }
    }

    @Test
    void behind_a_pooler_the_other_clients_keep_the_settings_of_the_session(@TempDir Path folder)
            throws IOException, SQLException {
        try (PgBouncer pooler = new PgBouncer(servers.primaryPort(), "transaction", 1, folder);
                Connection other = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + pooler.port() + "/postgres?user=postgres&prepareThreshold=0");
                Statement statement = other.createStatement()) {
            // As the pooler's connect_query would: there is only one session.
            statement.execute("set search_path = \"$user\", shop; set work_mem = '9MB'; set role clerk");
            OutputBinding binding = open(manifest().with("connectionString", url(pooler.port()) + "&search_path=own"));
            String settings =
                    "select concat_ws(' ', current_setting('search_path'), current_setting('work_mem'), current_user)";

            exec(binding, "set work_mem = '77MB'; reset role");

            assertThat(query(binding, settings, "")).isEqualTo("[[\"own 9MB clerk\"]]");
            try (ResultSet row = statement.executeQuery(settings)) {
                assertThat(row.next()).isTrue();
                assertThat(row.getString(1)).isEqualTo("\"$user\", shop 9MB clerk");
            }
        }
    }

    private static void assertSessionIsReset(OutputBinding binding) {
        String state =
                "select pg_backend_pid(), current_user, current_setting('search_path'), current_setting('work_mem'),"
                        + " to_regclass('pg_temp.scratch'), (select count(*) from pg_locks where locktype = 'advisory')";
        String before = query(binding, state, "");

        exec(
                binding,
                "create temp table scratch (); select pg_advisory_lock(1); set search_path = other; set work_mem = '77MB'; set role clerk");

        assertThat(query(binding, state, "")).isEqualTo(before).contains("\"own\"");
    }

    @Test
    void a_result_has_a_limit_and_close_only_ends_the_connections() {
        OutputBinding binding = open(manifest().with("maxResultBytes", "1000"));
        String session = query(binding, "select pg_backend_pid()", "");

        assertThat(Calls.failureOf(binding.invoke(request("query", "select generate_series(1, 20000)", ""))))
                .hasMessageContaining("more than 1000 bytes");
        assertThat(exec(
                        binding,
                        "insert into orders select n, repeat('x', 1000) from generate_series(1, 5000) n returning *"))
                .containsEntry("rows-affected", "5000");
        assertThat(query(binding, "select 1", "")).isEqualTo("[[1]]");

        assertThat(Calls.await(binding.invoke(new BindingRequest("close", new byte[0], Map.of()))))
                .isNull();
        assertThat(query(binding, "select pg_backend_pid()", "")).isNotEqualTo(session);
    }

    /** The pair cannot restart, so this has a server of its own. */
    @Test
    void a_binding_outlives_a_crash_of_the_server() throws IOException {
        try (PostgresServer server = PostgresServer.start()) {
            OutputBinding binding = open(manifest().with("connectionString", server.url("postgres")));
            exec(binding, "create table kept as select 7");

            server.kill();
            assertThat(Calls.failureOf(binding.invoke(request("exec", "delete from kept", ""))))
                    .hasMessageContaining("PostgreSQL at");
            server.restart();

            assertThat(query(binding, "select * from kept", "")).isEqualTo("[[7]]");
        }
    }
}
