package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.internal.component.Calls;
import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Users with a narrow ACL, and managed servers that lack commands. */
@Tag("slow")
class RestrictedUserTests {

    @Test
    void a_store_that_reads_from_a_replica_is_healthy_without_info() throws IOException {
        try (TestRedis primary = TestRedis.startWithStores();
                TestRedis replica = primary.startReplica()) {
            replica.commands().aclSetuser("default", AclSetuserArgs.Builder.removeCommand(CommandType.INFO));
            StateStore store = replica.store();
            Calls.await(store.init());

            Calls.await(store.ping());

            Calls.failureOf(store.set(StrongWritesTests.strong("app||a")));
            Calls.failureOf(store.ping());
            Calls.await(store.close());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"user default on nopass ~* +@all -wait", "rename-command WAIT HIDDEN"})
    void strong_writes_succeed_without_wait(String setting) throws IOException {
        try (TestRedis primary = TestRedis.startWithStores(setting);
                TestRedis replica = primary.startReplica()) {
            StateStore store = primary.store();
            Calls.await(store.init());

            Calls.await(store.set(StrongWritesTests.strong("app||a")));

            primary.awaitReplication(replica);
            assertThat(replica.commands().exists("app||a")).isEqualTo(1);
            Calls.await(store.close());
        }
    }

    @Test
    void a_dead_letter_is_published_without_scripts() throws IOException {
        try (TestRedis redis = TestRedis.startWithStores("user default on nopass ~* +@all -@scripting");
                BrokerClient client = BrokerClient.open(redis.address(), "maxLenApprox", "100")) {
            Calls.await(client.broker()
                    .publish(new BrokerMessage("dead", new byte[1], Map.of(Subscription.DEAD_LETTER_REASON, "why"))));

            assertThat(redis.commands().xlen("dead")).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"xclaim", "xpending"})
    void a_failing_key_waits_in_memory_if_it_cannot_in_redis(String denied) throws IOException {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        List<String> texts = IntStream.range(0, 50).mapToObj(Integer::toString).toList();
        try (TestRedis redis = TestRedis.startWithStores("user default on nopass ~* +@all -" + denied);
                BrokerClient client = BrokerClient.open(redis.address(), "queueDepth", "5", "processingTimeout", "0")) {
            texts.forEach(text -> redis.commands().xadd("t", "data", text, "metadata", "{\"partitionKey\":\"ann\"}"));
            redis.commands().xadd("t", "data", "no key");
            client.subscribe(
                    "t",
                    message -> message.key() != null && isBroken.get()
                            ? Mono.error(new IllegalStateException("not now"))
                            : Mono.empty());
            await().atMost(Calls.TIMEOUT).until(() -> client.received.remove("no key"));

            isBroken.set(false);

            await().atMost(Calls.TIMEOUT)
                    .untilAsserted(() -> assertThat(client.received).isEqualTo(texts));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"~shop* +@all", "~* +@all -@sortedset"})
    void an_index_of_workflows_is_unusable_without_its_keys_or_commands(String rights) throws IOException {
        try (TestRedis redis = TestRedis.startWithStores("user default on nopass " + rights)) {
            StateStore store = redis.store();
            Calls.await(store.init());

            assertThat(Calls.failureOf(((IndexedStore) store)
                            .workflowIndex("default/shop")
                            .flatMap(index -> index.find(WorkflowFilter.ALL, 1))))
                    .isInstanceOf(IndexUnusableException.class);
            Calls.await(store.close());
        }
    }
}
