package dev.inlay.services.mongodb;

import static dev.inlay.services.mongodb.MongoServer.all;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.inlay.internal.state.QueryScope;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateQuery.Sort;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.workflow.WorkflowIndexRules;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.state.StateStoreKit;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The kit, and what is particular to MongoDB, on one replica set. */
class MongoReplicaSetTests extends StateStoreKit implements WorkflowIndexRules {

    @SuppressWarnings("NullAway.Init")
    private static MongoServer server;

    @SuppressWarnings("NullAway.Init")
    private static TcpProxy proxy;

    private final List<StateStore> opened = new ArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = MongoServer.replicaSet(folder);
        proxy = TcpProxy.to(server.port());
    }

    @AfterAll
    static void stopServer() throws IOException {
        proxy.close();
        server.close();
    }

    @AfterEach
    void closeStores() {
        opened.forEach(store -> await(store.close()));
    }

    private static TestManifest manifest() {
        return TestManifest.of("state.mongodb").with("operationTimeout", "25s");
    }

    @Override
    protected StateStore createStore() {
        all(server.documents().deleteMany(Filters.empty()));
        return manifest()
                .with("host", "127.0.0.1:" + proxy.port())
                .with("params", "?directConnection=true")
                .create(StateStore.class);
    }

    @Override
    protected StateStore createSecondClient() {
        return manifest().with("host", server.host()).create(StateStore.class);
    }

    @Override
    protected Runnable connectionCut() {
        return proxy::cut;
    }

    @Override
    protected Failover plannedFailover() {
        return new Failover() {
            @Override
            public void demote() {
                server.stepDown();
            }

            @Override
            public void promote() {
                server.stepUp();
            }
        };
    }

    @Override
    protected void letTimePass(Duration time) {
        all(server.documents()
                .updateMany(
                        Filters.type("_ttl", "date"),
                        List.of(BsonDocument.parse(
                                "{$set: {_ttl: {$subtract: ['$_ttl', " + time.toMillis() + "]}}}"))));
    }

    private StateStore store() {
        return (StateStore) component();
    }

    private StateStore open(StateStore store) {
        opened.add(store);
        await(store.init());
        return store;
    }

    private static StateValue json(String text) {
        return StateValue.json(text.getBytes(UTF_8));
    }

    private static StoreSet set(String key, String json) {
        return new StoreSet(key, json(json));
    }

    private void save(String key, String json) {
        await(store().set(set(key, json)));
    }

    private String read(String key) {
        return new String(result(store().get(new StoreGet(key))).value().bytes(), UTF_8);
    }

    private static RawBsonDocument document(String key) {
        return all(server.documents().find(Filters.eq("_id", key))).get(0);
    }

    private Mono<StateQueryResult> query(Filter filter) {
        return store().query(new StateQuery(filter, List.of(), 0, null, Map.of()));
    }

    private List<String> found(Filter filter) {
        return result(query(filter)).items().stream().map(StoreGetResult::key).toList();
    }

    @Test
    void the_pages_of_a_query_have_only_the_keys_of_its_application() {
        List.of("bank||a", "blog||a", "b.og||a").forEach(key -> save(key, "{}"));
        StateQuery all = QueryScope.restrict(new StateQuery(null, List.of(), 3, null, Map.of()), "b.og||");

        assertThat(result(store().query(all)).items()).map(StoreGetResult::key).containsExactly("b.og||a");
    }

    @Test
    void jsonComesBackByteForByteWhateverBsonWouldLose() {
        List<String> values = List.of(
                "{\"z\":1,\"a\":2,\"m\":{\"y\":[],\"b\":{}}}",
                "[9007199254740993,-9223372036854775808,9223372036854775808,123456789012345678901234567890]",
                "{\"price\":19.90,\"one\":1.0,\"e\":1E3,\"zero\":-0,\"pi\":3.14159265358979323846264338327950288}",
                "[1e999,1e-999]",
                "{\"a\":1,\"a\":2}",
                "{\"a.b\":1,\"\":2,\"_id\":3}",
                "{\"$date\":\"2020-01-01T00:00:00Z\"}",
                "{\"n\":{\"$numberLong\":\"5\"},\"$set\":{\"x\":1},\"$literal\":1}",
                "{\"a\":\"$_etag\",\"b\":[\"$$NOW\"]}",
                "\"$_id\"",
                "{\"\\u0000\":1}",
                "[\"\\u0000\",\"\\u00e4\\/\",\"📦\"]",
                "[\"\\ud800\"]",
                "[".repeat(90) + "]".repeat(90),
                "{\"a\":".repeat(90) + "1" + "}".repeat(90),
                "[".repeat(5_000) + "]".repeat(5_000));
        for (String value : values) {
            save("k", value);
            assertThat(read("k")).isEqualTo(value);
            StoreSet first = new StoreSet(
                    "$new", json(value), null, Concurrency.FIRST_WRITE, Consistency.UNSPECIFIED, null, Map.of());
            await(store().transact(
                            List.of(first, new StoreDelete("$new")), List.of(new ExpectedValue("k", json(value)))));
            assertThat(read("k")).isEqualTo(value);
        }
    }

    @Test
    void aValueIsInDaprsDocumentAndAChangeByAnotherProgramIsRead() {
        save("plain", "{\"n\":1,\"x\":[0.5,\"a\"]}");
        save("k", "{\"price\":19.90}");
        assertThat(document("plain").keySet()).containsExactlyInAnyOrder("_id", "value", "_etag", "_ttl");
        assertThat(document("plain").get("value")).isEqualTo(BsonDocument.parse("{n: 1, x: [0.5, 'a']}"));
        assertThat(all(server.documents().listIndexes(BsonDocument.class)))
                .anySatisfy(index -> assertThat(index.toJson()).contains("_ttl_1", "\"expireAfterSeconds\": 0"));

        all(server.documents().updateOne(Filters.eq("_id", "k"), Updates.set("value.price", 5.0)));
        assertThat(read("k")).isEqualTo("{\"price\":5}");

        all(server.documents().updateOne(Filters.eq("_id", "k"), BsonDocument.parse("{$set: {value: {$minKey: 1}}}")));
        assertThat(result(store().bulkGet(List.of(new StoreGet("k"), new StoreGet("plain")), 1)
                        .filter(each -> each.error() != null)
                        .map(StoreGetResult::key)
                        .collectList()))
                .containsExactly("k");
    }

    @Test
    void operandsAndKeysOfAQueryNeverBecomeOperators() {
        save("a", "{\"name\":\"$name\",\"price\":19.90,\"id\":9007199254740993,\"at\":{\"x\":1}}");
        save("b", "{\"name\":\"\\\"}\",\"price\":5,\"id\":9007199254740992}");

        assertThat(found(new Compare(Operator.EQ, "name", "$name"))).containsExactly("a");
        assertThat(found(new In("name", List.of("\"}", "/.*/")))).containsExactly("b");
        assertThat(found(new Compare(Operator.EQ, "price", new BigDecimal("19.9"))))
                .containsExactly("a");
        assertThat(found(new Compare(Operator.EQ, "id", 9007199254740993L))).containsExactly("a");
        assertThat(found(new Compare(Operator.EQ, "at", Map.of("x", 1)))).containsExactly("a");
        assertThat(found(new Compare(Operator.NEQ, "at.x", 1))).containsExactly("b");
        assertThat(found(new In("name", List.of()))).isEmpty();
        for (Filter refused : List.of(
                new Compare(Operator.EQ, "name", Map.of("$ne", "")),
                new In("name", List.of(Map.of("$regex", ".*"))),
                new Compare(Operator.EQ, "$where", "true"),
                new Compare(Operator.EQ, "a..b", 1))) {
            assertThat(failureOf(query(refused))).hasMessageContaining("the query");
        }
    }

    @Test
    void timestampsInArraysAreComparedByTime() {
        save("a", "{\"stops\":[{\"at\":\"2025-03-01T10:00:00Z\"},{\"at\":\"2025-03-01T10:00:00.750Z\"}]}");
        save("b", "{\"stops\":[{\"at\":\"2025-03-01T10:00:00.500Z\"}]}");
        String half = "2025-03-01T10:00:00.5Z";

        assertThat(found(new Compare(Operator.GT, "stops.at", half))).containsExactly("a");
        assertThat(found(new Compare(Operator.LT, "stops.at", half))).containsExactly("a");
        assertThat(found(new Compare(Operator.GTE, "stops.0.at", half))).containsExactly("b");
        assertThat(found(new Compare(Operator.LTE, "stops.0.at", half))).containsExactly("a", "b");
        assertThat(found(new Compare(Operator.GT, "stops.at", "2025-03-01T10:00:00.999999999Z")))
                .isEmpty();
    }

    @Test
    void timestampsAreSortedTogetherWithAnElementOfAnArray() {
        save("a", "{\"ranks\":[2,0],\"at\":\"2025-03-01T10:00:00Z\"}");
        save("b", "{\"ranks\":[1,5],\"at\":\"2025-03-01T10:00:00.500Z\"}");
        save("c", "{\"ranks\":[1,7],\"at\":\"2025-03-01T10:00:00Z\"}");
        List<StateQuery.Sort> sort = List.of(new StateQuery.Sort("ranks.0", false), new StateQuery.Sort("at", false));

        assertThat(result(store().query(new StateQuery(null, sort, 0, null, Map.of())))
                        .items())
                .map(StoreGetResult::key)
                .containsExactly("c", "b", "a");
    }

    @Test
    void anIndexServesAQueryThatComparesAndSortsTimestamps() {
        Instant start = Instant.parse("2025-03-01T10:00:00Z");
        await(store().bulk(IntStream.range(0, 400)
                .<StoreOperation>mapToObj(i -> set("k" + i, "{\"at\":\"" + start.plusMillis(500L * i) + "\"}"))
                .toList()));
        String index = all(server.documents().createIndex(BsonDocument.parse("{'value.at': 1, _id: 1}")))
                .get(0);
        Filter later = new Compare(Operator.GTE, "at", start.plusMillis(500));
        List<Filter> period = List.of(
                new Compare(Operator.GTE, "at", start.plusMillis(99_500)),
                new Compare(Operator.LT, "at", start.plusMillis(100_750)));
        server.command("daprStore", "{profile: 2}");
        try {
            StateQuery query = new StateQuery(later, List.of(new StateQuery.Sort("at", false)), 3, null, Map.of());

            assertThat(result(store().query(query)).items())
                    .map(StoreGetResult::key)
                    .containsExactly("k1", "k2", "k3");
            assertThat(found(new StateQuery.And(period))).containsExactly("k199", "k200", "k201");
        } finally {
            server.command("daprStore", "{profile: 0}");
            all(server.documents().dropIndex(index));
        }
        String profiled = "{count: 'system.profile', query: {op: {$ne: 'remove'}, docsExamined: {$gt: %d}}}";
        assertThat(server.command("daprStore", profiled.formatted(0))
                        .getNumber("n")
                        .intValue())
                .isPositive();
        assertThat(server.command("daprStore", profiled.formatted(100))
                        .getNumber("n")
                        .intValue())
                .isZero();
    }

    @Test
    void theLargestValueIsKeptAndALargerOneIsRefused() {
        int limit = (16 << 20) - (64 << 10);
        // In BSON it has seven times the size.
        String list = "[" + "0,".repeat(1_500_000) + "0]";
        save("list", list);
        assertThat(read("list").equals(list)).isTrue();

        await(store().set(new StoreSet("k", StateValue.raw(new byte[limit]))));
        assertThat(failureOf(store().set(new StoreSet("k", StateValue.raw(new byte[limit + 1])))))
                .hasMessageContaining("at most " + limit);
        assertThat(result(store().get(new StoreGet("k"))).value().bytes().length)
                .isEqualTo(limit);
    }

    @Test
    void resultsOfSeveralBatchesAndPagesAreComplete() {
        // More than the 16 MiB of a batch, and more than a page of keys.
        String padding = "x".repeat(20_000);
        List<String> keys = IntStream.range(1_000, 2_100).mapToObj(i -> "k" + i).toList();
        all(server.documents()
                .insertMany(keys.stream()
                        .map(key -> RawBsonDocument.parse(
                                "{_id: '" + key + "', _etag: 'e', value: {same: 1, padding: '" + padding + "'}}"))
                        .toList()));

        assertThat(result(store().keysLike("k%").collectList())).isEqualTo(keys);
        assertThat(result(store().bulkGet(keys.stream().map(StoreGet::new).toList(), 1)
                        .map(StoreGetResult::key)
                        .collectList()))
                .containsExactlyInAnyOrderElementsOf(keys);
        List<Sort> sort = List.of(new Sort("same", true));
        StateQueryResult first = result(store().query(new StateQuery(null, sort, 1_000, null, Map.of())));
        StateQueryResult last = result(store().query(new StateQuery(null, sort, 100, first.token(), Map.of())));
        assertThat(first.items().stream().map(StoreGetResult::key)).isEqualTo(keys.subList(0, 1_000));
        assertThat(last.items().stream().map(StoreGetResult::key)).isEqualTo(keys.subList(1_000, 1_100));
        assertThat(last.token()).isNull();
    }

    @Test
    void patternsOfKeysAreNoRegularExpressions() {
        List<String> keys = List.of("a.(b\n", "a.(b", "ax(b", "n\0📦", "a".repeat(200));
        keys.forEach(key -> save(key, "1"));

        assertThat(result(store().keysLike("a.(b").collectList())).containsExactly("a.(b");
        assertThat(result(store().keysLike("a.%b_").collectList())).containsExactly("a.(b\n");
        assertThat(result(store().keysLike("n\0_").collectList())).containsExactly("n\0📦");
        assertThat(result(store().keysLike("%a".repeat(30) + "%z").collectList()))
                .isEmpty();
        assertThat(result(store().keysLike("%").count())).isEqualTo(keys.size());
    }

    @Test
    void aWriteWaitsForTheNextPrimaryAfterAStepDown() {
        StateStore store = open(createSecondClient());
        List<StoreOperation> both = List.of(set("a", "1"), set("b", "1"));
        CompletableFuture<Void> writes;
        server.stepDown();
        try {
            writes = Mono.when(store.set(set("c", "1")), store.transact(both)).toFuture();
        } finally {
            server.stepUp();
        }

        assertThat(writes).succeedsWithin(Calls.TIMEOUT);
        assertThat(List.of(read("a"), read("b"), read("c"))).containsOnly("1");
    }

    /** One member cannot lose a write in a failover, so this looks at what the server is asked for. */
    @Test
    void everyWriteWaitsForTheJournalAndForAMajority() {
        List<Runnable> transactions = List.of(
                () -> await(store().transact(List.of(set("a", "2")))),
                () -> await(store().transact(List.of(set("a", "3"), set("b", "3")))),
                () -> await(store().transact(List.of(set("b", "4")), List.of(new ExpectedValue("a", json("3"))))));
        // BSON of the field j with the value true.
        String journal = "\bj\0\1";

        assertThat(trafficOf(() -> await(store().set(set("a", "1"))))).contains(journal, "majority");
        transactions.forEach(each -> assertThat(trafficOf(each)).contains(journal, "majority"));
    }

    private static String trafficOf(Runnable call) {
        StringBuffer sent = new StringBuffer();
        proxy.alterRequests(bytes -> {
            sent.append(new String(bytes, StandardCharsets.ISO_8859_1));
            return bytes;
        });
        try {
            call.run();
        } finally {
            proxy.alterRequests(bytes -> bytes);
        }
        return sent.toString();
    }

    @Test
    void whatWasWrittenIsThereAfterTheServerIsKilled() {
        StateStore store = open(createSecondClient());
        await(store.set(set("a", "1")));
        await(store.transact(List.of(set("b", "2"), set("c", "3"))));

        server.restart();

        Awaitility.await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> await(store.ping()));
        await(store.transact(List.of(set("d", "4")), List.of(new ExpectedValue("a", json("1")))));
        assertThat(List.of(read("b"), read("c"), read("d"))).containsExactly("2", "3", "4");
    }

    /** Within one store such transactions take turns, so the kit does not make them conflict. */
    @Test
    void ofTwoProcessesThatExpectWhatTheOtherWritesOneSucceeds() {
        StateStore other = open(createSecondClient());
        for (int round = 0; round < 6; round++) {
            String a = "a" + round;
            String b = "b" + round;
            StateValue before = round % 2 == 0 ? null : json("0");
            if (before != null) {
                save(a, "0");
                save(b, "0");
            }
            Flux<Mono<Void>> both = Flux.just(
                    store().transact(List.of(set(a, "1")), List.of(new ExpectedValue(b, before))),
                    other.transact(List.of(set(b, "1")), List.of(new ExpectedValue(a, before))));

            assertThat(result(both.flatMap(
                                    each -> each.thenReturn(true).onErrorReturn(UnexpectedValueException.class, false))
                            .collectList()))
                    .containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void aCommitIsRepeatedIfItsConnectionBreaks() {
        save("fence", "1");
        // Twice, since the driver repeats a commit once by itself.
        failCommand("{times: 2}", "failCommands: ['commitTransaction'], closeConnection: true");

        await(store().transact(List.of(set("fence", "2")), List.of(new ExpectedValue("fence", json("1")))));

        assertThat(read("fence")).isEqualTo("2");
    }

    @Test
    void aTransactionThatIsCancelledDuringAStatementLeavesNoDocumentLocked() {
        save("fence", "1");
        List<ExpectedValue> expected = List.of(new ExpectedValue("fence", json("1")));
        long started = transactions("totalStarted");
        long before = failCommand(
                        "{times: 1}", "failCommands: ['findAndModify'], blockConnection: true, blockTimeMS: 300")
                .getNumber("count")
                .longValue();
        Disposable call = store().transact(List.of(), expected).subscribe();
        server.command(
                "admin", "{waitForFailPoint: 'failCommand', timesEntered: " + (before + 1) + ", maxTimeMS: 25000}");

        call.dispose();

        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .until(() -> transactions("totalStarted") > started && transactions("currentOpen") == 0);
        await(store().transact(List.of(set("fence", "2")), expected));
        assertThat(read("fence")).isEqualTo("2");
    }

    @Test
    void theKeysOfAProcessThatDiesBeforeItsCommitAreFreeAfterTheLifetimeOfATransaction() throws IOException {
        StateStore survivor = open(createSecondClient());
        await(survivor.transact(List.of(set("a", "0"), set("b", "0"))));
        AtomicBoolean isDead = new AtomicBoolean();
        limitTransactions(3);
        try (TcpProxy network = TcpProxy.to(server.port())) {
            StateStore dying = open(manifest()
                    .with("host", "127.0.0.1:" + network.port())
                    .with("params", "?directConnection=true")
                    .create(StateStore.class));
            network.alterRequests(bytes -> {
                if (new String(bytes, StandardCharsets.ISO_8859_1).contains("commitTransaction")) {
                    isDead.set(true);
                }
                return isDead.get() ? new byte[0] : bytes;
            });
            long aborted = transactions("totalAborted");
            CompletableFuture<Void> lost =
                    dying.transact(List.of(set("a", "1"), set("b", "1"))).toFuture();
            Awaitility.await().atMost(Calls.TIMEOUT).untilTrue(isDead);
            network.cut();

            await(survivor.set(set("a", "2")));

            assertThat(transactions("totalAborted")).isGreaterThan(aborted);
            assertThat(List.of(read("a"), read("b"))).containsExactly("2", "0");
            lost.cancel(false);
        } finally {
            limitTransactions(60);
        }
    }

    private static void limitTransactions(int seconds) {
        server.command("admin", "{setParameter: 1, transactionLifetimeLimitSeconds: " + seconds + "}");
    }

    private static long transactions(String counter) {
        return server.command("admin", "{serverStatus: 1}")
                .getDocument("transactions")
                .getNumber(counter)
                .longValue();
    }

    private static BsonDocument failCommand(String mode, String data) {
        return server.command("admin", "{configureFailPoint: 'failCommand', mode: " + mode + ", data: {" + data + "}}");
    }
}
