package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Connection;
import dev.inlay.internal.component.Outages;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the RabbitMQ component does when the server is killed, messages fail and queues exist already. */
@ExtendWith(SharedRabbit.class)
class RabbitTests extends RabbitFixture {

    private static final int KEYS = 10;

    RabbitTests(RabbitServer server) {
        super(server);
    }

    @Test
    void nothing_is_lost_and_keys_stay_in_order_while_the_server_is_killed_and_restarted() {
        MessageBroker broker = open(Map.of("deletedWhenUnused", "false"));
        List<String> received = new CopyOnWriteArrayList<>();
        await(broker.createGroup("killed", ""));
        subscribe(broker, "killed", message -> Mono.fromRunnable(() -> received.add(text(message))));

        AtomicInteger published = new AtomicInteger();
        AtomicBoolean isEnough = new AtomicBoolean();
        // One after the other for each key; again if the server was away for too long.
        Mono<Void> publishers = Flux.range(0, KEYS)
                .flatMap(key -> Flux.fromStream(() -> Stream.iterate(key, number -> number + KEYS))
                        .takeWhile(number -> !isEnough.get())
                        .concatMap(number -> broker.publish(message("killed", number.toString(), "key-" + key))
                                .retry()
                                .doOnSuccess(done -> published.incrementAndGet())))
                .then();
        Mono<Void> end = Calls.nonBlocking(publishers).cache();
        subscriptions.add(end.subscribe());
        for (int i = 1; i <= 2; i++) {
            int before = published.get();
            eventually(() -> assertThat(published).hasValueGreaterThan(before + 200));
            if (i == 1) {
                server.kill();
            } else {
                server.stop();
            }
            eventually(() -> assertThat(failureOf(broker.ping())).hasMessageContaining("cannot connect"));
            server.restart();
            await(broker.ping());
        }
        isEnough.set(true);
        await(end);

        eventually(() -> assertThat(received.stream().distinct()).hasSize(published.get()));
        for (int key = 0; key < KEYS; key++) {
            int remainder = key;
            assertThat(received.stream()
                            .map(Integer::valueOf)
                            .filter(number -> number % KEYS == remainder)
                            .distinct())
                    .as("messages with key %d", key)
                    .isSorted();
        }
    }

    @Test
    void the_server_deletes_a_message_after_its_time_to_live() {
        MessageBroker broker = open(Map.of("deletedWhenUnused", "false"));
        List<String> received = new CopyOnWriteArrayList<>();
        await(broker.createGroup("expiring", ""));
        await(broker.publish(new BrokerMessage("expiring", new byte[] {'1'}, Map.of("ttlInSeconds", "1"))));
        eventually(() -> assertThat(await(broker.countWaiting("expiring", ""))).isZero());
        publish(broker, "expiring", "new");

        subscribe(broker, "expiring", message -> Mono.fromRunnable(() -> received.add(text(message))));

        eventually(() -> assertThat(received).containsExactly("new"));
    }

    @Test
    void a_message_that_always_fails_is_repeated_with_pauses_and_holds_up_no_other() {
        MessageBroker broker = open(Map.of());
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicInteger failures = new AtomicInteger();
        await(broker.createGroup("poison", ""));
        subscribe(broker, "poison", message -> {
            if (text(message).equals("poison")) {
                failures.incrementAndGet();
                return Mono.error(new IllegalStateException("never"));
            }
            return Mono.fromRunnable(() -> received.add(text(message)));
        });
        long start = TimeSource.system().nanoTime();

        publish(broker, "poison", "poison");
        IntStream.range(0, 200).forEach(number -> publish(broker, "poison", Integer.toString(number)));

        eventually(() -> {
            assertThat(received).hasSize(200);
            assertThat(failures).hasValueGreaterThan(1);
        });
        assertThat(failures.longValue())
                .isLessThanOrEqualTo(1 + TimeSource.system().since(start).toMillis() / 100);
    }

    @Test
    void messages_that_are_given_up_go_to_the_dead_letters() {
        MessageBroker broker = open(Map.of("enableDeadLetter", "true"));
        List<String> received = new CopyOnWriteArrayList<>();
        await(broker.createGroup("letters", "shop"));
        subscribe(broker, new SubscribeRequest("letters", "shop", Map.of(), 1, Mono.never()), message -> {
            received.add(text(message));
            return text(message).equals("0") ? Mono.error(new IllegalStateException("never")) : Mono.empty();
        });

        IntStream.range(0, 3)
                .forEach(number -> await(broker.publish(message("letters", Integer.toString(number), "same"))));

        eventually(() -> assertThat(received).containsExactly("0", "1", "2"));
        eventually(() ->
                assertThat(await(broker.countWaiting("letters", "dlq-shop"))).isEqualTo(1));
    }

    @Test
    void a_message_that_is_no_event_goes_to_the_dead_letters_although_failures_are_requeued() {
        MessageBroker broker = open(Map.of("enableDeadLetter", "true", "requeueInFailure", "true"));
        await(broker.createGroup("unreadable", "shop"));
        subscribe(
                broker,
                new SubscribeRequest("unreadable", "shop", Map.of(), 1, Mono.never()),
                message -> Mono.error(new UndeliverableException()));

        await(broker.publish(message("unreadable", "21.5", "same")));

        assertThat(OwnDeadLetters.placeOf(broker)).isEqualTo(OwnDeadLetters.Place.SERVER);
        eventually(() ->
                assertThat(await(broker.countWaiting("unreadable", "dlq-shop"))).isEqualTo(1));
    }

    @Test
    void one_message_after_the_other_is_handled_if_the_manifest_wants_it() {
        MessageBroker broker = open(Map.of("concurrency", "single"));
        List<String> received = new CopyOnWriteArrayList<>();
        await(broker.createGroup("single", ""));
        subscribe(broker, "single", message -> {
            received.add(text(message));
            return received.size() == 1 ? Mono.error(new IllegalStateException("not now")) : Mono.empty();
        });

        IntStream.range(0, 3).forEach(number -> publish(broker, "single", Integer.toString(number)));

        eventually(() -> assertThat(received).containsExactly("0", "0", "1", "2"));
    }

    @Test
    void publishers_notice_that_an_exchange_was_deleted_with_its_last_queue() {
        MessageBroker broker = open(Map.of("deletedWhenUnused", "true"));
        List<String> received = new CopyOnWriteArrayList<>();
        for (String group : List.of("first", "second")) {
            await(broker.createGroup("deleted", group));
            Disposable subscription = subscribe(
                    broker,
                    new SubscribeRequest("deleted", group, Map.of(), 1, Mono.never()),
                    message -> Mono.fromRunnable(() -> received.add(text(message))));
            publish(broker, "deleted", group);
            eventually(() -> assertThat(received).contains(group));
            subscription.dispose();
            eventually(() ->
                    assertThat(await(broker.countWaiting("deleted", group))).isZero());
        }
    }

    @Test
    void a_message_that_cannot_be_sent_fails_alone() {
        MessageBroker broker = open(Map.of());
        for (BrokerMessage invalid : List.of(
                new BrokerMessage("invalid", new byte[0], Map.of("messageID", "x".repeat(300))),
                message("x".repeat(300), "", ""))) {
            assertThat(failureOf(broker.publish(invalid))).hasMessageContaining("too long");
        }
        publish(broker, "invalid", "valid");
    }

    @Test
    void a_publication_that_the_server_refuses_is_not_retryable() throws Exception {
        MessageBroker broker = open(Map.of());
        int maxSize;
        try (Connection connection = server.connect()) {
            connection.createChannel().exchangeDeclare("internal", "fanout", true, false, true, Map.of());
            maxSize = String.valueOf(connection.getServerProperties().get("version"))
                            .startsWith("3.")
                    ? 128 << 20
                    : 16 << 20;
        }

        // The server refuses to declare the first exchange, and to publish to the second.
        for (String topic : List.of("amq.reserved", "internal")) {
            assertThat(failureOf(broker.publish(message(topic, "1", ""))))
                    .hasMessageContaining("ACCESS_REFUSED")
                    .matches(failure -> !Outages.caused(failure), "is not retryable");
        }
        assertThat(failureOf(broker.publish(new BrokerMessage("large", new byte[maxSize + 1], Map.of()))))
                .hasMessageContaining("PRECONDITION_FAILED")
                .matches(failure -> !Outages.caused(failure), "is not retryable");
    }

    @Test
    void a_queue_with_other_settings_is_used_as_it_is() {
        MessageBroker old = open(Map.of("deletedWhenUnused", "false", "maxLen", "100"));
        await(old.createGroup("old", ""));
        publish(old, "old", "waiting");

        List<String> received = new CopyOnWriteArrayList<>();
        MessageBroker current = open(Map.of());
        subscribe(current, "old", message -> Mono.fromRunnable(() -> received.add(text(message))));
        publish(current, "old", "new");

        eventually(() -> assertThat(received).containsExactly("waiting", "new"));
    }

    @Test
    void during_a_resource_alarm_the_broker_is_unhealthy_and_subscriptions_go_on() throws Exception {
        MessageBroker broker = open(KEPT);
        Set<String> received = ConcurrentHashMap.newKeySet();
        await(broker.createGroup("alarm", ""));
        publishAll(broker, "alarm", 300, number -> "");

        server.control("set_vm_memory_high_watermark", "absolute", "1");
        try {
            // The server tells only connections that publish.
            eventually(() -> {
                subscriptions.add(broker.publish(message("alarm", "blocked", ""))
                        .onErrorComplete()
                        .subscribe());
                assertThat(failureOf(broker.ping())).hasMessageContaining("low on memory");
            });
            assertThat(failureOf(broker.publish(message("alarm", "refused", ""))))
                    .hasMessageContaining("low on memory")
                    .matches(Outages::caused, "is retryable");
            subscribe(broker, "alarm", message -> Mono.fromRunnable(() -> received.add(text(message))));
            eventually(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(300));
        } finally {
            server.control("set_vm_memory_high_watermark", "0.6");
        }

        eventually(() -> assertThat(await(broker.ping().thenReturn(true).onErrorReturn(false)))
                .isTrue());
        publish(broker, "alarm", "after");
        eventually(() -> assertThat(received).contains("0", "299", "after").doesNotContain("refused"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxLen", "maxLenBytes"})
    void a_limit_of_zero_is_no_limit(String field) {
        MessageBroker broker = open(Map.of(field, "0"));
        await(broker.createGroup(field, ""));

        publishAll(broker, field, 300, number -> "");

        assertThat(await(broker.countWaiting(field, ""))).isEqualTo(300);
    }

    @ParameterizedTest
    @CsvSource({"classic, true", "quorum, false"})
    void the_server_accepts_the_declaration_of_dapr_for_a_queue_of_the_component(String type, boolean isDeleted)
            throws Exception {
        String topic = "declared-" + type;
        MessageBroker broker = open(Map.of("deletedWhenUnused", Boolean.toString(isDeleted)));
        subscribe(broker, request(topic, Map.of("queueType", type)), message -> Mono.empty());
        awaitConsumers(topic, 1);

        try (Connection connection = server.connect()) {
            assertThat(connection
                            .createChannel()
                            .queueDeclare("app-" + topic, true, false, isDeleted, Map.of("x-queue-type", type))
                            .getConsumerCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void messages_are_counted_in_the_queue_that_the_subscription_names() {
        MessageBroker broker = open(Map.of("deletedWhenUnused", "false", "exchangeKind", "Direct"));
        await(broker.createGroup(request("named", Map.of("queueName", "mine"))));

        publishAll(broker, "named", 3, number -> "");

        assertThat(await(broker.countWaiting("named", ""))).isEqualTo(3);
        assertThat(await(open(KEPT).countWaiting("named", ""))).isZero();
    }

    @Test
    void the_first_subscriber_gets_what_was_published_before_it_and_a_second_one_does_not() {
        MessageBroker broker = open(Map.of());
        List<String> first = new CopyOnWriteArrayList<>();
        List<String> second = new CopyOnWriteArrayList<>();
        List.of("1", "2", "3").forEach(text -> publish(broker, "early", text));

        subscribe(broker, "early", message -> Mono.fromRunnable(() -> first.add(text(message))));
        eventually(() -> assertThat(first).containsExactlyInAnyOrder("1", "2", "3"));

        MessageBroker other = open(Map.of("consumerID", "second"));
        await(other.createGroup("early", ""));
        subscribe(other, "early", message -> Mono.fromRunnable(() -> second.add(text(message))));
        publish(broker, "early", "4");
        eventually(() -> assertThat(second).containsExactly("4"));
        eventually(() -> assertThat(first).hasSize(4));
    }
}
