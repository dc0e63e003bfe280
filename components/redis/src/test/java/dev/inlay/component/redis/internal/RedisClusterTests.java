package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.Component;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.workflow.WorkflowIndexRules;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** State spread over a cluster of two nodes. */
@Tag("slow")
class RedisClusterTests implements WorkflowIndexRules {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String OUTBOX = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: statestore}
            spec:
              type: state.redis
              version: v1
              metadata:
              - {name: redisHost, value: "HOST"}
              - {name: redisType, value: cluster}
              - {name: outboxPublishPubsub, value: pubsub}
              - {name: outboxPublishTopic, value: orders}
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: pubsub}
            spec:
              type: pubsub.redis
              version: v1
              metadata:
              - {name: redisHost, value: "HOST"}
              - {name: redisType, value: cluster}
            """;

    private static TestCluster cluster;

    private final StateStore store =
            TestRedis.store(Map.of("redisHost", left().address() + "," + right().address(), "redisType", "cluster"));

    @BeforeAll
    static void startCluster(@TempDir Path folder) throws IOException {
        cluster = TestCluster.start(folder);
    }

    @AfterAll
    static void stopCluster() throws IOException {
        cluster.close();
    }

    @Override
    public Component component() {
        return store;
    }

    @BeforeEach
    void open() {
        run(store.init());
    }

    @AfterEach
    void close() {
        run(store.close());
        left().commands().flushall();
        right().commands().flushall();
    }

    @Test
    void keys_are_spread_over_the_nodes_and_found_again() {
        List<StoreOperation> writes = new ArrayList<>();
        List<StoreGet> reads = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            writes.add(write("app||" + i));
            reads.add(new StoreGet("app||" + i));
        }
        run(store.bulk(writes));
        assertThat(left().commands().dbsize()).isBetween(1L, 99L);
        assertThat(left().commands().dbsize() + right().commands().dbsize()).isEqualTo(100);
        assertThat(store.bulkGet(reads, 1).collectList().block(LIMIT)).hasSize(100);
        for (int i = 0; i < 10; i++) {
            run(store.set(write("app||" + i)));
            assertThat(Objects.requireNonNull(
                                    store.get(new StoreGet("app||" + i)).block(LIMIT))
                            .etag())
                    .endsWith("002");
            run(store.delete(new StoreDelete("app||" + i)));
        }
        assertThat(left().commands().dbsize() + right().commands().dbsize()).isEqualTo(90);
    }

    @Test
    void a_transaction_of_keys_with_one_hash_tag_is_done() {
        run(store.transact(List.of(write("app||{cart}items"), write("app||{cart}total"))));
        assertThat(store.get(new StoreGet("app||{cart}total")).block(LIMIT)).isNotNull();
    }

    @Test
    void a_transaction_over_several_slots_is_refused_with_the_cure() {
        assertThat(catchThrowable(() -> run(store.transact(List.of(write("app||a"), write("app||b"))))))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContainingAll("app||a", "app||b", "different slots", "hash tag");
        assertThat(store.get(new StoreGet("app||a")).blockOptional(LIMIT)).isEmpty();
    }

    @Test
    void anExpectedValueMustBeInTheSlotOfItsTransaction() {
        List<StoreOperation> writes = List.of(write("app||{cart}items"));
        run(store.transact(writes, List.of(new ExpectedValue("app||{cart}owner", null))));
        assertThat(catchThrowable(() -> run(store.transact(writes, List.of(new ExpectedValue("app||owner", null))))))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContainingAll("app||{cart}items", "app||owner", "different slots", "hash tag");
    }

    @Test
    void the_outbox_publishes_what_a_transaction_writes(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("components.yaml"), OUTBOX.replace("HOST", left().address()));
        ManagedRuntime runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .factories(List.of(new RedisStateStoreFactory(), new RedisBrokerFactory()))
                .build();
        try (BrokerClient client =
                BrokerClient.open(left().address(), "redisType", "cluster").subscribe("orders")) {
            run(runtime.start());
            runtime.serve(request -> Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty())))
                    .block(LIMIT);
            run(runtime.startInbound(AppHealth.alwaysHealthy()));
            RawStateClient state = runtime.client(RawStateClient.class);

            run(state.transact(List.of(write("{cart}items"), write("{cart}total")), Map.of()));
            run(state.transact(List.of(write("untagged")), Map.of()));

            await("the events").atMost(LIMIT).until(() -> client.received.size() >= 3);
            await("the end of their keys")
                    .atMost(LIMIT)
                    .until(() -> store.keysLike("outbox-%").blockFirst(LIMIT) == null);
            assertThat(store.keysLike("shop||%").collectList().block(LIMIT))
                    .containsExactlyInAnyOrder("shop||{cart}items", "shop||{cart}total", "shop||untagged");
        } finally {
            run(runtime.stop());
        }
    }

    @Test
    void a_slot_that_moves_is_followed_and_the_write_happens_once() {
        String key = "app||{mover}";
        int slot = SlotHash.getSlot(key);
        boolean isLeft = slot < SlotHash.SLOT_COUNT / 2;
        TestRedis from = isLeft ? left() : right();
        TestRedis to = isLeft ? right() : left();
        move(slot, from, to);
        run(store.set(write(key)));
        assertThat(to.writes(key)).isEqualTo(1);
        to.commands().flushall();
        move(slot, to, from);
    }

    private static void move(int slot, TestRedis from, TestRedis to) {
        String newOwner = to.commands().clusterMyId();
        to.commands().clusterSetSlotNode(slot, newOwner);
        from.commands().clusterSetSlotNode(slot, newOwner);
    }

    private static TestRedis left() {
        return cluster.left();
    }

    private static TestRedis right() {
        return cluster.right();
    }

    private static StoreSet write(String key) {
        return new StoreSet(key, StateValue.raw(new byte[] {'1'}));
    }

    private static void run(Mono<Void> call) {
        call.block(LIMIT);
    }

    @Test
    void messages_reach_their_subscriber_from_every_node() {
        try (BrokerClient client = BrokerClient.open(left().address(), "redisType", "cluster")) {
            for (String topic : List.of("a", "b", "c", "d")) {
                try (BrokerClient subscriber = BrokerClient.open(right().address(), "redisType", "cluster")) {
                    subscriber.subscribe(topic);
                    run(client.broker().publish(new BrokerMessage(topic, topic.getBytes(UTF_8), Map.of())));
                    await().atMost(LIMIT).until(() -> subscriber.received.equals(List.of(topic)));
                    subscriber.stop();
                    await().atMost(LIMIT).until(subscriber::hasStopped);
                }
            }
        }
    }

    @Test
    void a_failing_key_holds_up_no_other_and_catches_up_in_order() {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        List<String> texts = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
        try (BrokerClient client = BrokerClient.open(
                left().address(), "redisType", "cluster", "queueDepth", "5", "processingTimeout", "1h")) {
            for (String text : texts) {
                run(client.broker().publish(new BrokerMessage("t", text.getBytes(UTF_8), Map.of("partitionKey", "a"))));
            }
            run(client.broker().publish(new BrokerMessage("t", "no key".getBytes(UTF_8), Map.of())));
            client.subscribe(
                    "t",
                    message -> message.key() != null && isBroken.get()
                            ? Mono.error(new IllegalStateException("not now"))
                            : Mono.empty());
            await().atMost(LIMIT).until(() -> client.received.remove("no key"));

            isBroken.set(false);

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(client.received).isEqualTo(texts));
        }
    }
}
