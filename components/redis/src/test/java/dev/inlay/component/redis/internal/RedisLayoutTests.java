package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.InvokeRequest;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** What lies in Redis is what Dapr puts there, and what Dapr put there is understood. */
@Tag("slow")
class RedisLayoutTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String KEY = "app||order";

    private static @Nullable TestRedis redis;

    private final StateStore store = redis().store();

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        redis().close();
    }

    @BeforeEach
    void open() {
        redis().commands().flushall();
        run(store.init());
    }

    @AfterEach
    void close() {
        run(store.close());
    }

    @Test
    void a_value_is_a_hash_of_data_and_version() {
        run(store.set(write("[1,2]")));
        assertThat(fields()).isEqualTo(Map.of("data", "[1,2]", "writes", "1"));
        assertThat(redis().commands().ttl(KEY)).isEqualTo(-1);
        run(store.set(write("3")));
        assertThat(fields()).isEqualTo(Map.of("data", "3", "writes", "2"));
    }

    @Test
    void a_first_write_leaves_its_mark() {
        run(store.set(write("1", null, Concurrency.FIRST_WRITE)));
        assertThat(fields()).isEqualTo(Map.of("data", "1", "writes", "1", "first-write", "0"));
    }

    @Test
    void an_etag_of_before_a_delete_does_not_fit_a_value_of_after_it() {
        List<StoreOperation> written = List.of(write("1"));
        for (Supplier<Mono<Void>> again :
                List.<Supplier<Mono<Void>>>of(() -> store.set(write("2")), () -> store.transact(written))) {
            run(store.set(write("1")));
            String before = "" + version();
            run(store.delete(new StoreDelete(KEY)));
            run(again.get());
            assertThatThrownBy(() -> run(store.set(write("3", before, Concurrency.UNSPECIFIED))))
                    .isInstanceOf(EtagMismatchException.class);
            run(store.delete(new StoreDelete(KEY)));
        }
    }

    /**
     * The server of the tests has no RedisJSON. Two other commands that take as many arguments and work on another type
     * than hashes stand in under the names of RedisJSON's.
     */
    @Test
    void a_key_may_be_hash_and_document_in_one_transaction() throws IOException {
        try (TestRedis server =
                TestRedis.startWithStores("rename-command PFADD JSON.SET", "rename-command GETEX JSON.GET")) {
            StateStore both = server.store();
            run(both.init());
            StoreOperation document = new StoreSet(
                    KEY,
                    bytes("1"),
                    null,
                    Concurrency.UNSPECIFIED,
                    Consistency.UNSPECIFIED,
                    null,
                    Map.of("contentType", "application/json"));
            StoreOperation other = new StoreSet("app||other", bytes("1"));
            for (int i = 0; i < 2; i++) {
                run(both.transact(List.of(write("1"), document, other)));
                assertThat(server.commands().type(KEY)).isEqualTo("string");
                run(both.transact(List.of(document, write("1"), other)));
                assertThat(server.commands().type(KEY)).isEqualTo("hash");
            }
            assertThat(server.writes("app||other")).isEqualTo(4);
            run(both.close());
        }
    }

    /** The server of the tests has no RedisJSON. ZSCORE stands in: it returns a number for a key and a path. */
    @Test
    void anExpectedValueCanBeInAJsonDocument() throws IOException {
        try (TestRedis server = TestRedis.startWithStores("rename-command ZSCORE JSON.GET")) {
            server.commands().zadd("app||fence", 7, ".data");
            StateStore documents = server.store();
            run(documents.init());
            run(documents.transact(List.of(write("1")), List.of(new ExpectedValue("app||fence", bytes("7")))));
            assertThatThrownBy(() -> run(documents.transact(
                            List.of(write("2")), List.of(new ExpectedValue("app||fence", bytes("8"))))))
                    .isInstanceOf(UnexpectedValueException.class);
            assertThat(server.writes(KEY)).isEqualTo(1);
            run(documents.close());
        }
    }

    @Test
    void anExpectedValueCanBePlainText() {
        redis().commands().set("app||fence", "old data");
        run(store.transact(List.of(write("1")), List.of(new ExpectedValue("app||fence", bytes("old data")))));
        assertThatThrownBy(() -> run(
                        store.transact(List.of(write("2")), List.of(new ExpectedValue("app||fence", bytes("old"))))))
                .isInstanceOf(UnexpectedValueException.class);
        assertThat(redis().writes(KEY)).isEqualTo(1);
    }

    @Test
    void aWriteBehindAFenceHasTheSameLayoutAsAnyOther() {
        run(store.set(new StoreSet("app||fence", bytes("mine"))));
        run(fenced(write("1"), "mine"));
        assertThat(fields()).isEqualTo(Map.of("data", "1", "writes", "1"));
        assertThat(redis().commands().hget(KEY, "version"))
                .as("starts at a random number")
                .hasSizeGreaterThan(3);

        run(fenced(write("2", Duration.ofSeconds(500)), "mine"));
        redis().commands().scriptFlush();
        run(fenced(write("3"), "mine"));
        assertThat(fields()).isEqualTo(Map.of("data", "3", "writes", "3"));
        assertThat(redis().commands().ttl(KEY)).isEqualTo(-1);

        redis().commands().set(KEY, "old data");
        run(fenced(write("4"), "mine"));
        assertThat(fields()).isEqualTo(Map.of("data", "4", "writes", "1"));
    }

    @Test
    void aWriteBehindAFenceChangesNothingIfItFails() {
        assertThatThrownBy(() -> run(fenced(write("1"), ""))).isInstanceOf(UnexpectedValueException.class);
        run(store.set(new StoreSet("app||fence", bytes("theirs"))));
        assertThatThrownBy(() -> run(fenced(write("1"), "mine"))).isInstanceOf(UnexpectedValueException.class);
        assertThat(redis().commands().exists(KEY)).isZero();

        run(store.set(write("1")));
        assertThatThrownBy(() -> run(fenced(write("2", "7", Concurrency.UNSPECIFIED), "theirs")))
                .isInstanceOf(EtagMismatchException.class);
        redis().commands().hset(KEY, "version", "many");
        assertThatThrownBy(() -> run(fenced(write("2"), "theirs"))).hasMessageContaining("is not a number");
        assertThat(redis().commands().hgetall(KEY)).isEqualTo(Map.of("data", "1", "version", "many"));
    }

    @Test
    void aWriteBehindAFenceReplacesTheFenceOnlyIfItSucceeds() {
        run(store.set(new StoreSet("app||fence", bytes("first"))));
        run(fenced(write("1"), "first", "second"));
        assertThat(redis().commands().ttl("app||fence")).isBetween(400L, 500L);
        assertThatThrownBy(() -> run(fenced(write("2"), "first", "third")))
                .isInstanceOf(UnexpectedValueException.class);
        redis().commands().hset(KEY, "version", "many");
        assertThatThrownBy(() -> run(fenced(write("2"), "second", "third"))).hasMessageContaining("is not a number");
        assertThat(redis().commands().hget("app||fence", "data")).isEqualTo("second");
        assertThat(redis().writes("app||fence")).isEqualTo(2);

        redis().commands().del(KEY);
        redis().commands().hset("app||fence", "version", "many");
        assertThatThrownBy(() -> run(fenced(write("2"), "second", "third"))).hasMessageContaining("is not a number");
        assertThat(redis().commands().exists(KEY)).isZero();

        redis().commands().set("app||fence", "old data");
        run(fenced(write("3"), "old data", "third"));
        assertThat(redis().commands().hget("app||fence", "data")).isEqualTo("third");
        assertThat(redis().commands().ttl("app||fence")).isBetween(400L, 500L);
    }

    @Test
    void theUsualSaveOfAnActorTakesTheShortScript() {
        try (TestRuntimes runtimes = new TestRuntimes()) {
            RuntimeBuilder builder = new RuntimeBuilder(TestRuntimes.options("shop"))
                    .withoutSecondInstanceProbe()
                    .defaultActorStore("statestore")
                    .component(
                            TestRuntimes.manifest("statestore", "state.redis", Map.of("redisHost", redis().address())));
            RawActorClient actors = runtimes.start(builder, "Cart", request -> Mono.just(TestRuntimes.ok("")))
                    .client(RawActorClient.class);
            ActorKey cart = new ActorKey("Cart", "42");
            actors.invoke(cart, new InvokeRequest("", "POST", "look"))
                    .flatMap(response -> response.body().toBytes(1024))
                    .block(LIMIT);
            Mono<Void> save = Mono.defer(() ->
                    actors.changeState(cart, List.of(new RawActorClient.StateChange("total", bytes("1"), Map.of()))));
            save.block(LIMIT);
            redis().commands().scriptFlush();
            redis().commands().configResetstat();

            save.block(LIMIT);

            assertThat(redis().commands()
                            .scriptExists(redis().commands().digest(LuaScript.withTransact("fenced-set.lua"))))
                    .containsExactly(true);
            assertThat(redis().commands().info("commandstats"))
                    .as("only transact.lua reads with HGET")
                    .doesNotContain("cmdstat_hget:");
        }
    }

    private Mono<Void> fenced(StoreOperation write, String name) {
        return fenced(write, name, name);
    }

    private Mono<Void> fenced(StoreOperation write, String name, String next) {
        StoreSet replacement = new StoreSet(
                "app||fence",
                bytes(next),
                null,
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                Duration.ofSeconds(500),
                Map.of());
        return store.transactFenced(
                "app||fence", List.of(write, replacement), List.of(new ExpectedValue("app||fence", bytes(name))));
    }

    @Test
    void aKeyThatCannotBeReadIsNoUnexpectedValue() {
        redis().commands().lpush("app||fence", "1");
        assertThatThrownBy(() ->
                        run(store.transact(List.of(write("1")), List.of(new ExpectedValue("app||fence", bytes("1"))))))
                .isInstanceOf(StateStoreException.class)
                .isNotInstanceOf(UnexpectedValueException.class)
                .hasMessageContaining("WRONGTYPE");
        assertThat(redis().commands().exists(KEY)).isZero();
    }

    @Test
    void a_time_to_live_becomes_an_expiry_in_whole_seconds() {
        run(store.set(write("1", Duration.ofSeconds(50))));
        assertThat(redis().commands().ttl(KEY)).isBetween(48L, 50L);
        run(store.set(write("2", null, Concurrency.UNSPECIFIED)));
        assertThat(redis().commands().ttl(KEY))
                .as("removed by a write without a time to live")
                .isEqualTo(-1);
        run(store.set(write("2", Duration.ofSeconds(50))));
        run(store.set(write("3", Duration.ZERO)));
        assertThat(redis().commands().ttl(KEY)).isEqualTo(-1);
        run(store.set(write("4", Duration.ofMillis(1))));
        assertThat(redis().commands().pttl(KEY)).isBetween(1L, 1000L);
    }

    @Test
    void the_longest_time_to_live_is_no_error() {
        run(store.set(write("1", Duration.ofSeconds(Long.MAX_VALUE))));
        assertThat(redis().commands().ttl(KEY)).isGreaterThan(1_000_000_000L);
    }

    @Test
    void the_time_to_live_of_the_component_is_the_default() {
        StateStore expiring = redis().store("ttlInSeconds", "70");
        run(expiring.init());
        run(expiring.set(write("1")));
        assertThat(redis().commands().ttl(KEY)).isBetween(68L, 70L);
        run(expiring.transact(List.of(new StoreSet("app||t", StateValue.raw(new byte[0])))));
        assertThat(redis().commands().ttl("app||t")).isBetween(68L, 70L);
        run(expiring.close());
    }

    @Test
    void a_plain_string_is_read_without_etag() {
        redis().commands().set(KEY, "old data");
        StoredValue plain = read(KEY);
        assertThat(plain.value().bytes()).asString(StandardCharsets.UTF_8).isEqualTo("old data");
        assertThat(plain.etag()).isNull();
        List<StoreGetResult> found = store.bulkGet(List.of(new StoreGet("app||none"), new StoreGet(KEY)), 1)
                .collectList()
                .blockOptional(LIMIT)
                .orElseThrow();
        assertThat(found).extracting(StoreGetResult::key).containsExactly(KEY);
    }

    @Test
    void a_key_of_another_type_gives_way_to_a_write() {
        redis().commands().set(KEY, "old data");
        run(store.transact(List.of(write("1"), write("2"))));
        assertThat(fields()).isEqualTo(Map.of("data", "2", "writes", "2"));
    }

    @Test
    void a_key_that_is_no_state_fails_for_itself_alone() {
        redis().commands().lpush("app||list", "1");
        redis().commands().hset("app||half", "data", "1");
        run(store.set(write("1")));
        List<StoreGet> keys = List.of(new StoreGet("app||list"), new StoreGet("app||half"), new StoreGet(KEY));
        List<StoreGetResult> found =
                store.bulkGet(keys, 1).collectList().blockOptional(LIMIT).orElseThrow();
        assertThat(found.get(0).error()).isInstanceOf(StateStoreException.class).hasMessageContaining("WRONGTYPE");
        assertThat(found.get(1).error())
                .isInstanceOf(StateStoreException.class)
                .hasMessageContaining("app||half")
                .hasMessageContaining("'version'");
        assertThat(found.get(2).value()).isNotNull();
    }

    @Test
    void a_version_that_cannot_be_counted_stops_the_whole_transaction() {
        redis().commands().hset("app||broken", Map.of("data", "1", "version", "one"));
        StoreOperation broken = new StoreSet("app||broken", StateValue.raw(new byte[0]));
        assertThatThrownBy(() -> run(store.transact(List.of(write("1"), broken))))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContaining("app||broken");
        assertThat(redis().commands().exists(KEY)).isZero();
        assertThat(redis().commands().hget("app||broken", "data")).isEqualTo("1");
    }

    @Test
    void etags_are_compared_step_by_step_within_a_transaction() {
        run(store.set(write("1")));
        long first = version();
        run(store.transact(List.of(
                write("2", "" + first, Concurrency.UNSPECIFIED),
                write("3", "" + (first + 1), Concurrency.UNSPECIFIED))));
        assertThat(fields()).isEqualTo(Map.of("data", "3", "writes", "3"));

        String third = "" + version();
        Throwable failure = catchThrowable(() -> run(store.transact(
                List.of(write("4", third, Concurrency.UNSPECIFIED), write("5", third, Concurrency.UNSPECIFIED)))));
        assertThat(failure).isInstanceOf(EtagMismatchException.class);
        assertThat(redis().commands().hget(KEY, "data")).isEqualTo("3");
    }

    @Test
    void etag_zero_counts_as_none_and_text_is_refused() {
        run(store.set(write("1", "0", Concurrency.FIRST_WRITE)));
        run(store.set(write("2", "0", Concurrency.UNSPECIFIED)));
        assertThat(redis().writes(KEY)).isEqualTo(2);
        assertThatThrownBy(() -> run(store.set(write("3", "2x", Concurrency.UNSPECIFIED))))
                .isInstanceOf(InvalidEtagException.class)
                .hasMessageContaining("'2x'")
                .hasMessageContaining("a whole number");
        assertThatThrownBy(() -> run(store.bulk(List.of(write("3", "2x", Concurrency.UNSPECIFIED)))))
                .rootCause()
                .isInstanceOf(NumberFormatException.class);
    }

    @Test
    void a_server_that_has_forgotten_the_script_learns_it_again() {
        run(store.set(write("1")));
        redis().commands().scriptFlush();
        run(store.set(write("2")));
        redis().commands().scriptFlush();
        run(store.bulk(List.of(write("3"), new StoreDelete("app||other"))));
        assertThat(redis().writes(KEY)).isEqualTo(3);
    }

    @Test
    void strong_consistency_waits_for_the_replica_and_not_longer() throws IOException {
        try (TestRedis replica = TestRedis.startWithStores("replicaof 127.0.0.1 " + redis().port())) {
            await("the replica")
                    .atMost(LIMIT)
                    .until(() -> replica.commands().info("replication").contains("master_link_status:up"));
            StateStore replicated = redis().store();
            run(replicated.init());
            for (int i = 0; i < 20; i++) {
                run(replicated.set(new StoreSet(
                        "app||" + i,
                        StateValue.raw(new byte[1]),
                        null,
                        Concurrency.UNSPECIFIED,
                        Consistency.STRONG,
                        null,
                        Map.of())));
                assertThat(replica.writes("app||" + i)).isEqualTo(1);
            }
            run(replicated.close());
        }
    }

    private static TestRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }

    /** The fields of the hash, with the number of writes in the place of the version. */
    private static Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(redis().commands().hgetall(KEY));
        fields.remove("version");
        fields.put("writes", "" + redis().writes(KEY));
        return fields;
    }

    private static long version() {
        return Long.parseLong(redis().commands().hget(KEY, "version"));
    }

    private StoredValue read(String key) {
        return store.get(new StoreGet(key)).blockOptional(LIMIT).orElseThrow();
    }

    private static void run(Mono<Void> call) {
        call.block(LIMIT);
    }

    private static StoreSet write(String value) {
        return write(value, null, Concurrency.UNSPECIFIED);
    }

    private static StoreSet write(String value, @Nullable String etag, Concurrency concurrency) {
        return new StoreSet(KEY, bytes(value), etag, concurrency, Consistency.UNSPECIFIED, null, Map.of());
    }

    private static StoreSet write(String value, Duration ttl) {
        return new StoreSet(KEY, bytes(value), null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, ttl, Map.of());
    }

    private static StateValue bytes(String value) {
        return StateValue.raw(value.getBytes(StandardCharsets.UTF_8));
    }
}
