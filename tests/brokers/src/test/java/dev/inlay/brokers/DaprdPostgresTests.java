package dev.inlay.brokers;

import static dev.inlay.brokers.DaprdAndInlay.json;
import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.inlay.codec.TypeRef;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateQuery;
import dev.inlay.testkit.internal.component.Calls;
import io.dapr.v1.CommonProtos.StateItem;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprStateProtos.GetStateRequest;
import io.dapr.v1.DaprStateProtos.SaveStateRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.util.retry.Retry;

/** A daprd and Inlay share the tables of {@code state.postgresql}, whichever of them has created or migrated these. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = DaprdAndInlay.NEEDS_DAPRD)
class DaprdPostgresTests {

    /** A name has the version, and who was first in the store's database. */
    static final List<String> STORES = List.of("v1-daprd", "v1-inlay", "v2-daprd", "v2-inlay");

    /** These begin with the tables of an earlier Dapr. */
    static final List<String> MIGRATED =
            STORES.stream().map(store -> store + "-migrated").toList();

    static final List<String> KEY_PREFIXES = List.of("appid", "namespace", "name", "None", "team");

    private static final Map<String, JdbcTemplate> DATABASES = new HashMap<>();

    private static PostgresServer server;
    private static DaprdAndInlay both;
    private static ManagedChannel channel;

    record Order(int id, String item, List<String> tags) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, SQLException {
        server = PostgresServer.start();
        List<String> manifests = new ArrayList<>();
        List<String> inlayFirst = new ArrayList<>();
        for (String store : Stream.concat(STORES.stream(), MIGRATED.stream()).toList()) {
            String manifest = createDatabase(store);
            manifests.add(manifest);
            if (store.contains("inlay")) {
                inlayFirst.add(manifest);
            }
        }
        for (String prefix :
                Stream.concat(KEY_PREFIXES.stream(), Stream.of("Capitals")).toList()) {
            Map<String, String> fields =
                    Map.of("connectionString", server.url("postgres"), "tablePrefix", "shared_", "keyPrefix", prefix);
            manifests.add(DaprdAndInlay.manifest(storeWith(prefix), "state.postgresql", "v2", fields));
        }
        await(DaprdAndInlay.startInlay(folder, inlayFirst).stop());
        both = DaprdAndInlay.start(folder, manifests);
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", both.daprd().grpcPort())
                .usePlaintext()
                .build();
    }

    /** Returns the manifest of the store. */
    private static String createDatabase(String store) throws SQLException {
        String version = store.substring(0, 2);
        String database = server.createDatabase();
        JdbcTemplate sql = new JdbcTemplate(server.database(database));
        DATABASES.put(store, sql);
        Map<String, String> fields = new HashMap<>(Map.of("connectionString", server.url(database)));
        if (MIGRATED.contains(store)) {
            sql.execute("create table dapr_metadata (key text not null primary key, value text not null)");
            sql.execute(Objects.requireNonNull(PostgresStateStoreTests.EARLIER_TABLES.get(version)));
            fields.put("keyPrefix", "none");
        }
        return DaprdAndInlay.manifest(store, "state.postgresql", version, fields);
    }

    private static String storeWith(String prefix) {
        return "prefix-" + prefix.toLowerCase(Locale.ROOT);
    }

    @AfterAll
    static void stop() throws IOException {
        if (both != null) {
            channel.shutdownNow();
            both.close();
        }
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void both_create_and_migrate_to_the_same_tables(String version) {
        assertThat(Stream.of("-inlay", "-daprd-migrated", "-inlay-migrated"))
                .allSatisfy(other ->
                        assertThat(schemaOf(version + other)).isNotEmpty().isEqualTo(schemaOf(version + "-daprd")));
    }

    private static List<String> schemaOf(String store) {
        return Objects.requireNonNull(DATABASES.get(store)).queryForList("""
                select concat_ws(' ', table_name, ordinal_position, column_name, data_type, is_nullable, column_default,
                  identity_generation) from information_schema.columns where table_schema = 'public'
                union all select indexdef from pg_indexes where schemaname = 'public'
                union all select key || ' ' || value from dapr_metadata where key like 'migrations%'
                order by 1""", String.class);
    }

    @ParameterizedTest
    @FieldSource("MIGRATED")
    void both_read_and_add_to_a_table_that_one_has_migrated(String store) {
        assertThat(json(get(store, "json"))).isEqualTo(json(Map.of("a", 1)));
        assertThat(inlay(store).get("raw", String.class)).hasValue("hi");
        assertThat(get(store, "old").statusCode()).isEqualTo(204);

        assertThat(save(store, "{'key':'theirs','value':1}")).isEqualTo(204);
        inlay(store).save("ours", 2);

        assertThat(inlay(store).get("theirs", Integer.class)).hasValue(1);
        assertThat(json(get(store, "ours")).asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void each_reads_the_json_and_the_text_of_the_other(String store) {
        Order order = new Order(42, "Grüße 你好 😀 <&>", List.of("a", "b"));
        for (Object value : List.of(order, "Grüße \"😀\"\n\\", "", "42", 42, true)) {
            assertThat(save(store, "{'key':'theirs','value':" + json(value) + "}"))
                    .isEqualTo(204);
            inlay(store).save("ours", value);

            assertThat(inlay(store).get("theirs", value.getClass()).orElseThrow())
                    .isEqualTo(value);
            assertThat(json(get(store, "ours"))).isEqualTo(json(value));
        }
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void each_reads_the_bytes_of_the_other(String store) {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        DaprGrpc.DaprBlockingStub daprd = DaprGrpc.newBlockingStub(channel);
        for (byte[] value : List.of(all, "no JSON: ü".getBytes(UTF_8), "{ \"b\":1,  \"a\":2}".getBytes(UTF_8))) {
            var unused = daprd.saveState(SaveStateRequest.newBuilder()
                    .setStoreName(store)
                    .addStates(StateItem.newBuilder().setKey("their bytes").setValue(ByteString.copyFrom(value)))
                    .build());
            inlay(store).save("our bytes", value);

            assertThat(inlay(store).get("their bytes", byte[].class).orElseThrow())
                    .isEqualTo(value);
            GetStateRequest ours = GetStateRequest.newBuilder()
                    .setStoreName(store)
                    .setKey("our bytes")
                    .build();
            assertThat(daprd.getState(ours).getData().toByteArray()).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void an_etag_of_one_is_good_for_one_write_of_the_other(String store) {
        BlockingStateClient inlay = inlay(store);
        inlay.save("etag", 1);
        String first = etag(store, "etag");
        assertThat(save(store, "{'key':'etag','value':2,'etag':'" + first + "'}"))
                .isEqualTo(204);
        assertBothRefuse(store, "etag", first);

        String second = etag(store, "etag");
        inlay.save("etag", 3, StateOptions.ifMatch(second));
        assertBothRefuse(store, "etag", second);
        assertThat(json(get(store, "etag")).asInt()).isEqualTo(3);
    }

    private static void assertBothRefuse(String store, String key, String stale) {
        assertThat(save(store, "{'key':'" + key + "','value':0,'etag':'" + stale + "'}"))
                .isEqualTo(409);
        assertThat(delete(store, key, stale)).isEqualTo(409);
        assertThatThrownBy(() -> inlay(store).save(key, 0, StateOptions.ifMatch(stale)))
                .isInstanceOf(EtagMismatchException.class);
        assertThatThrownBy(() -> inlay(store).delete(key, StateOptions.ifMatch(stale)))
                .isInstanceOf(EtagMismatchException.class);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void no_increment_is_lost_when_both_count_at_once(String store) {
        int each = 25;
        BlockingStateClient inlay = inlay(store);
        inlay.save("count", 0);
        CompletableFuture<Void> theirs = CompletableFuture.runAsync(() -> {
            for (int done = 0; done < each; ) {
                HttpResponse<byte[]> read = get(store, "count");
                int status = save(
                        store,
                        "{'key':'count','value':%d,'etag':'%s'}"
                                .formatted(json(read).asInt() + 1, header(read, "etag")));
                assertThat(status).isIn(204, 409);
                done += status == 204 ? 1 : 0;
            }
        });
        StateClient client = both.inlay().client(StateClient.class).store(store);
        await(client.entry("count", Integer.class)
                .flatMap(read -> client.save(
                        "count",
                        Objects.requireNonNull(read.value()) + 1,
                        StateOptions.ifMatch(Objects.requireNonNull(read.etag()))))
                .retryWhen(Retry.indefinitely().filter(EtagMismatchException.class::isInstance))
                .repeat(each - 1)
                .then());

        assertThat(theirs).succeedsWithin(Calls.TIMEOUT);
        assertThat(inlay.get("count", Integer.class)).hasValue(2 * each);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void a_first_write_of_one_stops_that_of_the_other(String store) {
        assertThat(firstWrite(store, "their-first")).isEqualTo(204);
        inlay(store).save("our-first", 2, StateOptions.ifAbsent());

        assertThatThrownBy(() -> inlay(store).save("their-first", 2, StateOptions.ifAbsent()))
                .isInstanceOf(EtagMismatchException.class);
        // daprd does not report this one as a conflict.
        assertThat(firstWrite(store, "our-first")).isEqualTo(500);
        assertThat(json(get(store, "our-first")).asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void both_see_the_same_expiry_and_a_write_of_the_other_removes_it(String store) {
        BlockingStateClient inlay = inlay(store);
        assertThat(save(store, "{'key':'their-hour','value':1,'metadata':{'ttlInSeconds':'3600'}}"))
                .isEqualTo(204);
        inlay.save("our-hour", 1, StateOptions.expiringAfter(Duration.ofHours(1)));
        for (String key : List.of("their-hour", "our-hour")) {
            assertThat(entry(store, key).expiresAt())
                    .isCloseTo(
                            Instant.parse(header(get(store, key), "metadata.ttlExpireTime")),
                            within(1, ChronoUnit.SECONDS));
        }

        inlay.save("their-hour", 2);
        assertThat(save(store, "{'key':'our-hour','value':2}")).isEqualTo(204);

        assertThat(get(store, "their-hour").headers().firstValue("metadata.ttlExpireTime"))
                .isEmpty();
        assertThat(entry(store, "our-hour").expiresAt()).isNull();
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void a_value_expires_for_the_other_which_can_then_write_first(String store) {
        BlockingStateClient inlay = inlay(store);
        assertThat(save(store, "{'key':'their-second','value':1,'metadata':{'ttlInSeconds':'1'}}"))
                .isEqualTo(204);
        inlay.save("our-second", 1, StateOptions.expiringAfter(Duration.ofSeconds(1)));

        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .until(() -> inlay.get("their-second", Integer.class).isEmpty()
                        && get(store, "our-second").statusCode() == 204);

        inlay.save("their-second", 2, StateOptions.ifAbsent());
        assertThat(firstWrite(store, "our-second")).isEqualTo(204);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void a_transaction_with_an_etag_of_the_other_has_all_effects_or_none(String store) {
        BlockingStateClient inlay = inlay(store);
        inlay.transaction(List.of(StateOperation.upsert("t-a", 1), StateOperation.upsert("t-b", 1)));
        String first = etag(store, "t-a");
        String theirs = """
                {'operations':[{'operation':'upsert','request':{'key':'t-c','value':%d}},
                  {'operation':'delete','request':{'key':'t-b'}},
                  {'operation':'upsert','request':{'key':'t-a','value':2,'etag':'%s'}}]}""";
        String path = "/v1.0/state/" + store + "/transaction";

        assertThat(both.post(path, theirs.formatted(2, first)).statusCode()).isEqualTo(204);
        assertThatThrownBy(() -> inlay.transaction(ourTransaction(first))).isInstanceOf(EtagMismatchException.class);
        assertBothRead(store, List.of("t-a", "t-b", "t-c"), Map.of("t-a", 2, "t-c", 2));

        String second = etag(store, "t-a");
        inlay.transaction(ourTransaction(second));
        assertThat(both.post(path, theirs.formatted(4, second)).statusCode()).isIn(409, 500);
        assertBothRead(store, List.of("t-a", "t-b", "t-c"), Map.of("t-a", 3, "t-b", 3));
    }

    private static List<StateOperation> ourTransaction(String etag) {
        return List.of(
                StateOperation.upsert("t-b", 3),
                StateOperation.delete("t-c"),
                StateOperation.upsert("t-a", 3, StateOptions.ifMatch(etag)));
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void the_row_that_a_transaction_leaves_for_a_missing_key_is_no_value_for_daprd(String store) {
        inlay(store).transaction(List.of(StateOperation.delete("missing"), StateOperation.upsert("beside", 1)));

        assertThat(get(store, "missing").statusCode()).isEqualTo(204);
        assertBothRead(store, List.of("missing", "beside"), Map.of("beside", 1));
        assertThat(firstWrite(store, "missing")).isEqualTo(204);
        assertThat(inlay(store).get("missing", Integer.class)).hasValue(1);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void each_reads_and_deletes_what_the_other_has_saved_in_bulk(String store) {
        BlockingStateClient inlay = inlay(store);
        List<String> keys = List.of("b-1", "b-2", "b-3", "b-4", "b-5", "b-6", "b-none");
        assertThat(save(store, "{'key':'b-1','value':1},{'key':'b-2','value':2},{'key':'b-3','value':3}"))
                .isEqualTo(204);
        inlay.saveAll(Map.of("b-4", 4, "b-5", 5, "b-6", 6));
        assertBothRead(store, keys, Map.of("b-1", 1, "b-2", 2, "b-3", 3, "b-4", 4, "b-5", 5, "b-6", 6));

        inlay.delete("b-1", StateOptions.ifMatch(etag(store, "b-1")));
        inlay.deleteAll(List.of("b-2", "b-3"));
        assertThat(delete(store, "b-4", etag(store, "b-4"))).isEqualTo(204);
        assertThat(both.daprd().send("DELETE", path(store, "b-5"), "").statusCode())
                .isEqualTo(204);
        assertBothRead(store, keys, Map.of("b-6", 6));
    }

    /** Reads in bulk. */
    private static void assertBothRead(String store, List<String> keys, Map<String, Integer> expected) {
        Map<String, Integer> theirs = new HashMap<>();
        for (JsonNode item : json(both.post(path(store, "bulk"), "{'keys':" + json(keys) + "}"))) {
            assertThat(item.has("error")).as("%s", item).isFalse();
            if (item.has("data")) {
                String key = item.required("key").asText();
                theirs.put(key, item.required("data").asInt());
                assertThat(item.required("etag").asText())
                        .isEqualTo(entry(store, key).etag());
            }
        }
        Map<String, Integer> ours = new HashMap<>();
        inlay(store).getAll(keys, TypeRef.of(Integer.class)).forEach(found -> ours.put(found.key(), found.value()));
        assertThat(theirs).isEqualTo(expected);
        assertThat(ours).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1-daprd", "v1-inlay"})
    void a_query_of_either_finds_the_values_of_both(String store) {
        assertThat(save(
                        store,
                        "{'key':'q-1','value':{'id':1,'item':'tea'}},{'key':'q-3','value':{'id':3,'item':'tea'}}"))
                .isEqualTo(204);
        inlay(store).saveAll(Map.of("q-2", new Order(2, "tea", List.of()), "q-4", new Order(4, "rum", List.of())));

        JsonNode theirs = json(both.post(
                        "/v1.0-alpha1/state/" + store + "/query",
                        "{'filter':{'EQ':{'item':'tea'}},'sort':[{'key':'id','order':'DESC'}]}"))
                .required("results");
        StateQuery query = new StateQuery(
                new StateQuery.Compare(StateQuery.Operator.EQ, "item", "tea"),
                List.of(new StateQuery.Sort("id", true)),
                0,
                null,
                Map.of());
        List<StateEntry<JsonNode>> ours =
                inlay(store).query(query, TypeRef.of(JsonNode.class)).entries();

        assertThat(ours).extracting(StateEntry::key).containsExactly("q-3", "q-2", "q-1");
        assertThat(theirs)
                .map(item -> tuple(
                        item.path("key").asText(),
                        item.path("data"),
                        item.path("etag").asText()))
                .containsExactlyElementsOf(ours.stream()
                        .map(entry -> tuple(entry.key(), entry.value(), entry.etag()))
                        .toList());
    }

    @Test
    void a_query_of_daprd_without_a_filter_lists_the_row_that_a_transaction_leaves_for_a_missing_key() {
        String store = "v1-inlay-migrated";
        inlay(store).transaction(List.of(StateOperation.delete("never"), StateOperation.delete("nor this")));

        JsonNode theirs = json(both.post("/v1.0-alpha1/state/" + store + "/query", "{}"));

        // As it lists every expired row until the cleanup.
        assertThat(theirs.findValuesAsText("key")).contains("never");
    }

    @ParameterizedTest
    @FieldSource("KEY_PREFIXES")
    void both_give_a_key_the_same_prefix(String prefix) {
        String store = storeWith(prefix);
        assertThat(save(store, "{'key':'Their grüße','value':'" + prefix + "'}"))
                .isEqualTo(204);
        inlay(store).save("Ours", prefix);

        assertThat(inlay(store).get("Their grüße", String.class)).hasValue(prefix);
        assertThat(json(get(store, "Ours")).asText()).isEqualTo(prefix);
    }

    @Test
    void only_daprd_changes_a_prefix_to_lower_case() {
        String store = storeWith("Capitals");
        assertThat(save(store, "{'key':'theirs','value':1}")).isEqualTo(204);
        inlay(store).save("ours", 1);

        assertThat(new JdbcTemplate(server.database("postgres"))
                        .queryForList("select key from shared_state", String.class))
                .contains("capitals||theirs", "Capitals||ours");
    }

    private static BlockingStateClient inlay(String store) {
        return both.inlay().client(StateClient.class).store(store).blocking();
    }

    private static StateEntry<Integer> entry(String store, String key) {
        return inlay(store).entry(key, Integer.class).orElseThrow();
    }

    /** The ETag, which must be the same for both. */
    private static String etag(String store, String key) {
        String theirs = header(get(store, key), "etag");
        assertThat(entry(store, key).etag()).isEqualTo(theirs);
        return theirs;
    }

    private static String header(HttpResponse<byte[]> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    private static HttpResponse<byte[]> get(String store, String key) {
        return both.daprd().send("GET", path(store, key), "");
    }

    private static int save(String store, String items) {
        return both.post("/v1.0/state/" + store, "[" + items + "]").statusCode();
    }

    private static int firstWrite(String store, String key) {
        return save(store, "{'key':'" + key + "','value':1,'options':{'concurrency':'first-write'}}");
    }

    private static int delete(String store, String key, String etag) {
        return both.daprd()
                .send("DELETE", path(store, key), "", "If-Match", etag)
                .statusCode();
    }

    private static String path(String store, String key) {
        return "/v1.0/state/" + store + "/" + key;
    }
}
