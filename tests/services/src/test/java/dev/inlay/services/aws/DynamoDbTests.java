package dev.inlay.services.aws;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.services.aws.MotoServer.Reply;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.test.scheduler.VirtualTimeScheduler;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

class DynamoDbTests {

    private static final StateValue ONE = StateValue.json("1".getBytes(UTF_8));

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    private final String table = aws.server.createTable("id");

    private TestManifest manifest() {
        return aws.manifest("state.aws.dynamodb")
                .with(Map.of("table", table, "partitionKey", "id", "ttlAttributeName", "ttl"));
    }

    private StateStore store() {
        return aws.open(manifest(), StateStore.class);
    }

    private static StoreSet write(String key, StateValue value, Concurrency concurrency, @Nullable Duration ttl) {
        return new StoreSet(key, value, null, concurrency, Consistency.UNSPECIFIED, ttl, Map.of());
    }

    private static StoreSet firstWrite(String key) {
        return write(key, ONE, Concurrency.FIRST_WRITE, null);
    }

    /** Answers the first calls of an action, and returns the bodies of all. */
    private List<String> answerFirst(int count, String action, MotoServer.Interceptor answer) {
        List<String> bodies = new CopyOnWriteArrayList<>();
        aws.server.intercept(
                (call, moto) -> call.action().equals(action) && bodies.add(call.body()) && bodies.size() <= count
                        ? answer.answer(call, moto)
                        : moto.get());
        return bodies;
    }

    private static Reply loseReply(MotoServer.Call call, Supplier<Reply> moto) {
        assertThat(moto.get().status()).isEqualTo(200);
        return Reply.error(500, "InternalServerError", "after " + call.action());
    }

    @Test
    void items_have_the_layout_of_dapr_and_no_value_expires_early() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeBy(Duration.ofMillis(1_700_000_000_500L));
        StateStore store = aws.open(manifest().at(TimeSource.of(clock)), StateStore.class);

        await(store.set(write(
                "shop||json",
                StateValue.json("{\"a\":1}".getBytes(UTF_8)),
                Concurrency.UNSPECIFIED,
                Duration.ofSeconds(60))));
        await(store.set(new StoreSet("shop||bytes", StateValue.raw(new byte[] {0, -1}))));

        try (DynamoDbClient client = aws.server.client(DynamoDbClient.builder())) {
            String etag = result(store.get(new StoreGet("shop||json"))).etag();
            assertThat(etag).matches("[0-9a-f]{1,16}");
            assertThat(item(client, "shop||json"))
                    .isEqualTo(Map.of(
                            "id", AttributeValue.fromS("shop||json"),
                            "value", AttributeValue.fromS("{\"a\":1}"),
                            "etag", AttributeValue.fromS(etag),
                            "ttl", AttributeValue.fromN("1700000061")));
            assertThat(item(client, "shop||bytes"))
                    .containsOnlyKeys("id", "value", "etag")
                    .containsEntry("value", AttributeValue.fromB(SdkBytes.fromByteArray(new byte[] {0, -1})));
        }
    }

    private Map<String, AttributeValue> item(DynamoDbClient client, String key) {
        return client.getItem(get -> get.tableName(table).key(Map.of("id", AttributeValue.fromS(key))))
                .item();
    }

    @Test
    void reads_are_consistent_unless_the_caller_asks_for_less() {
        StateStore store = store();
        List<String> reads = answerFirst(0, "GetItem", (call, moto) -> moto.get());

        await(store.get(new StoreGet("k")));
        await(store.get(new StoreGet("k", Consistency.EVENTUAL, Map.of())));

        assertThat(reads.get(0)).contains("\"ConsistentRead\":true");
        assertThat(reads.get(1)).contains("\"ConsistentRead\":false");
    }

    @Test
    void what_exceeds_a_limit_of_dynamodb_is_refused_with_the_limit() {
        StateStore store = store();
        StateValue large = StateValue.raw(new byte[400_000]);

        assertThat(failureOf(store.set(new StoreSet("k", StateValue.raw(new byte[409_600])))))
                .hasMessageContaining("at most 409600");
        assertThat(failureOf(store.get(new StoreGet("ü".repeat(1025))))).hasMessageContaining("1 to 2048");
        assertThat(failureOf(store.transact(writes(11, large)))).hasMessageContaining("at most 4194304");
        assertThat(failureOf(store.transact(writes(100, ONE), List.of(new ExpectedValue("fence", null)))))
                .hasMessageContainingAll("101", "100");
        await(store.transact(writes(99, ONE), List.of(new ExpectedValue("fence", null))));
    }

    private static List<StoreOperation> writes(int count, StateValue value) {
        return IntStream.range(0, count)
                .<StoreOperation>mapToObj(i -> new StoreSet("k" + i, value))
                .toList();
    }

    @Test
    void a_conditional_write_whose_reply_was_lost_succeeds() {
        StateStore store = store();
        List<String> puts = answerFirst(1, "PutItem", DynamoDbTests::loseReply);

        await(store.set(firstWrite("k")));

        assertThat(puts).hasSize(2);
    }

    @Test
    void a_condition_that_fails_after_a_lost_reply_is_not_reported_as_a_conflict() {
        StateStore store = store();
        await(store.set(firstWrite("k")));
        String etag = result(store.get(new StoreGet("k"))).etag();
        answerFirst(1, "DeleteItem", DynamoDbTests::loseReply);

        assertThat(failureOf(store.delete(
                        new StoreDelete("k", etag, Concurrency.FIRST_WRITE, Consistency.UNSPECIFIED, Map.of()))))
                .isInstanceOf(StateStoreUnavailableException.class)
                .hasMessageContaining("may have been executed");
    }

    @Test
    void a_transaction_is_repeated_with_the_same_token_after_a_lost_reply_and_a_conflict() {
        StateStore store = store();
        Queue<Reply> replies = new ConcurrentLinkedQueue<>(List.of(
                Reply.error(500, "InternalServerError", "lost"),
                Reply.error(400, "TransactionInProgressException", "running"),
                Reply.json(400, """
                        {"__type": "TransactionCanceledException", "Message": "cancelled",
                         "CancellationReasons": [{"Code": "None"}, {"Code": "TransactionConflict"}]}""")));
        List<String> bodies = answerFirst(3, "TransactWriteItems", (call, moto) -> replies.remove());

        await(store.transact(writes(2, ONE)));

        assertThat(bodies).hasSize(4).containsOnly(bodies.get(0));
        assertThat(bodies.get(0)).contains("ClientRequestToken");
        assertThat(await(store.get(new StoreGet("k1")))).isNotNull();
    }

    @Test
    void a_throttled_write_is_retried_and_its_conflict_is_still_a_conflict() {
        StateStore store = store();
        await(store.set(firstWrite("k")));
        List<String> puts = answerFirst(
                4, "PutItem", (call, moto) -> Reply.error(400, "ProvisionedThroughputExceededException", "slow"));

        assertThat(failureOf(store.set(firstWrite("k")))).isInstanceOf(EtagMismatchException.class);
        assertThat(puts).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({
        "400, ProvisionedThroughputExceededException, 10",
        "400, ReplicatedWriteConflictException, 10",
        "400, RequestTimeout, 3",
        "500, InternalServerError, 3"
    })
    void a_write_ends_after_ten_throttled_or_three_unanswered_attempts(int status, String code, int attempts) {
        StateStore store = store();
        List<String> puts = answerFirst(attempts, "PutItem", (call, moto) -> Reply.error(status, code, "no"));

        assertThat(failureOf(store.set(firstWrite("k"))))
                .isInstanceOf(StateStoreUnavailableException.class)
                .hasMessageContaining(code);
        assertThat(puts).hasSize(attempts);
    }

    @Test
    void a_condition_sees_the_earlier_operations_of_its_transaction() {
        StateStore store = store();

        assertThat(failureOf(store.transact(List.of(firstWrite("k"), firstWrite("k")))))
                .isInstanceOf(EtagMismatchException.class);
        assertThat(await(store.get(new StoreGet("k")))).isNull();
        await(store.transact(List.of(firstWrite("k"), new StoreDelete("k"), firstWrite("k"))));
        assertThat(await(store.get(new StoreGet("k")))).isNotNull();
    }

    @Test
    void a_missing_table_or_a_wrong_key_fails_the_start() {
        assertThatThrownBy(() -> aws.open(manifest().with("table", "missing"), StateStore.class))
                .hasMessageContainingAll("table missing", "ResourceNotFoundException", "(expected: ");
        assertThatThrownBy(() -> aws.open(manifest().with("partitionKey", "other"), StateStore.class))
                .hasMessageContaining("partitionKey");
        assertThatThrownBy(() -> manifest().with("ttlAttributeName", "etag").create(StateStore.class))
                .isInstanceOf(InvalidComponentException.class);
    }
}
