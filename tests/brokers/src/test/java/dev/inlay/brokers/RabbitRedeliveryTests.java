package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Messages that keep failing hold up no others, and RabbitMQ does not drop them. */
@ExtendWith(SharedRabbit.class)
class RabbitRedeliveryTests extends RabbitFixture {

    /** More than the 20 of RabbitMQ 4. */
    private static final int DELIVERIES = 25;

    private final AtomicBoolean isBroken = new AtomicBoolean(true);
    private final AtomicInteger failures = new AtomicInteger();
    private final List<String> received = new CopyOnWriteArrayList<>();

    RabbitRedeliveryTests(RabbitServer server) {
        super(server);
    }

    /** Numbers fail while the application is broken. */
    private Mono<Void> handle(BrokerMessage message) {
        if (isBroken.get() && !text(message).equals("other")) {
            failures.incrementAndGet();
            return Mono.error(new IllegalStateException("broken"));
        }
        received.add(text(message));
        return Mono.empty();
    }

    @ParameterizedTest
    @CsvSource({
        "classic, false, true, same",
        "classic, false, true, ''",
        "classic, true, true, same",
        "quorum, false, false, same",
        "quorum, true, false, same"
    })
    void failing_messages_beyond_the_prefetch_hold_up_only_their_key(
            String type, String isSingleActive, String isDeleted, String key) throws Exception {
        String topic = String.join("-", "blocked", type, isSingleActive, key);
        MessageBroker broker = open(Map.of("deletedWhenUnused", isDeleted));
        subscribe(
                broker,
                request(
                        topic,
                        Map.of(
                                "queueType",
                                type,
                                "singleActiveConsumer",
                                isSingleActive,
                                "redeliveryMaxInterval",
                                "200ms")),
                this::handle);
        awaitConsumers(topic, 1);

        publishAll(broker, topic, 500, number -> key);
        await(broker.publish(message(topic, "other", "other")));

        eventually(() -> assertThat(received).containsExactly("other"));
        isBroken.set(false);
        eventually(() -> assertThat(received).hasSize(501));
        assertThat(received).doesNotHaveDuplicates();
        if (!key.isEmpty()) {
            assertThat(received.stream().skip(1).map(Integer::valueOf)).isSorted();
        }
    }

    @Test
    void a_message_that_is_handed_back_reaches_another_consumer_without_the_back_off_of_a_failure() throws Exception {
        MessageBroker old = open(Map.of());
        SubscribeRequest request = request("handed-back", Map.of("redeliveryInitialInterval", "1h"));
        subscribe(old, request, message -> {
            failures.incrementAndGet();
            return Mono.error(new HandBackException());
        });
        awaitConsumers("handed-back", 1);
        publish(old, "handed-back", "other");
        eventually(() -> assertThat(failures).hasPositiveValue());

        subscribe(open(Map.of()), request, this::handle);

        eventually(() -> assertThat(received).containsExactly("other"));
    }

    @Test
    void single_active_consumers_keep_the_order_of_a_failing_key_when_they_take_turns() throws Exception {
        MessageBroker broker = open(Map.of());
        SubscribeRequest request =
                request("turns", Map.of("singleActiveConsumer", "true", "redeliveryMaxInterval", "200ms"));
        Set<Integer> active = ConcurrentHashMap.newKeySet();
        for (int instance : List.of(1, 2)) {
            subscribe(open(Map.of()), request, message -> {
                active.add(instance);
                return handle(message);
            });
        }
        awaitConsumers("turns", 2);

        publishAll(broker, "turns", 300, number -> "same");
        await(broker.publish(message("turns", "other", "other")));
        eventually(() -> assertThat(received).contains("other"));
        isBroken.set(false);

        eventually(() -> assertThat(received).hasSize(301));
        assertThat(received.stream().skip(1).map(Integer::valueOf)).isSorted();
        assertThat(active).hasSize(2);
    }

    /** A single active consumer starts again to get past a failing key, and once more afterwards. */
    @Test
    void a_subscription_that_starts_again_frees_the_messages_that_it_held() throws Exception {
        MessageBroker broker = open(Map.of("prefetchCount", "10"));
        List<WeakReference<BrokerMessage>> seen = new CopyOnWriteArrayList<>();
        subscribe(broker, request("freed", Map.of("singleActiveConsumer", "true")), message -> {
            seen.add(new WeakReference<>(message));
            return handle(message);
        });
        awaitConsumers("freed", 1);

        publishAll(broker, "freed", 20, number -> "same");
        await(broker.publish(message("freed", "other", "other")));
        eventually(() -> assertThat(received).contains("other"));

        eventually(() -> {
            System.gc();
            assertThat(seen.get(0).get()).isNull();
        });
    }

    @Test
    void failing_messages_are_fetched_only_up_to_the_limit_in_bytes() throws Exception {
        MessageBroker broker = open(Map.of("prefetchCount", "10"));
        await(broker.createGroup("full", ""));
        publishAll(broker, "full", 500, number -> "same");

        subscribe(
                broker,
                request("full", Map.of("deliveryWindowBytes", "13000", "redeliveryMaxInterval", "5ms")),
                this::handle);

        eventually(() -> assertThat(await(broker.countWaiting("full", ""))).isLessThanOrEqualTo(450));
        int before = failures.get();
        eventually(() -> assertThat(failures).hasValueGreaterThan(before + DELIVERIES));
        assertThat(await(broker.countWaiting("full", ""))).isBetween(440L, 450L);
    }

    @Test
    void a_message_without_key_leaves_an_instance_where_it_keeps_failing() throws Exception {
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("leaves", ""));
        publish(broker, "leaves", "0");
        subscribe(broker, "leaves", this::handle);
        eventually(() -> assertThat(failures).hasPositiveValue());

        subscribe(open(Map.of()), "leaves", message -> Mono.fromRunnable(() -> received.add(text(message))));

        Awaitility.await().atMost(Calls.TIMEOUT.multipliedBy(2)).until(() -> received.contains("0"));
    }

    @Test
    void retries_do_not_count_towards_the_delivery_limit_of_a_quorum_queue() throws Exception {
        MessageBroker broker = open(KEPT);
        subscribe(
                broker,
                request("retried", Map.of("queueType", "Quorum", "redeliveryMaxInterval", "1ms")),
                this::handle);
        awaitConsumers("retried", 1);

        publish(broker, "retried", "0");
        eventually(() -> assertThat(failures).hasValueGreaterThan(DELIVERIES));
        isBroken.set(false);

        eventually(() -> assertThat(received).containsExactly("0"));
    }

    @Test
    void restarts_do_not_use_up_the_delivery_limit_of_a_quorum_queue() throws Exception {
        MessageBroker broker = open(KEPT);
        Map<String, String> quorum = Map.of("queueType", "quorum");
        await(broker.createGroup(request("restarted", quorum)));
        publishAll(broker, "restarted", 3, number -> "same");

        for (int i = 0; i < DELIVERIES; i++) {
            Sinks.Empty<Void> stop = Sinks.empty();
            await(broker.subscribe(new SubscribeRequest("restarted", "", quorum, 1, stop.asMono()), message -> {
                stop.tryEmitEmpty();
                return handle(message);
            }));
            eventually(() ->
                    assertThat(await(broker.countWaiting("restarted", ""))).isGreaterThanOrEqualTo(3));
        }
        isBroken.set(false);
        subscribe(broker, request("restarted", quorum), this::handle);

        eventually(() -> assertThat(received.stream().distinct()).containsExactlyInAnyOrder("0", "1", "2"));
    }
}
