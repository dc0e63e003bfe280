package dev.inlay.testkit.pubsub;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.pubsub.BrokerChecks.eventually;
import static dev.inlay.testkit.pubsub.BrokerChecks.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.Component;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.component.FailoverCheck;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;

/**
 * What every {@link MessageBroker} promises. A broker's test extends this class and creates the broker; about 30 lines.
 *
 * <p>Every test runs on a fresh connection and on topics of its own.
 */
public abstract class MessageBrokerKit implements ComponentRules {

    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static final AtomicInteger GROUPS = new AtomicInteger();

    private final List<Disposable> subscriptions = new ArrayList<>();
    private final String topic = "kit-" + System.identityHashCode(this) + "-" + TOPICS.incrementAndGet();
    private @Nullable MessageBroker broker;

    /** A broker to test. The kit calls {@code init} and {@code close} on it. */
    protected abstract MessageBroker createBroker() throws Exception;

    /** Whether messages without subscriber are kept for their group, and redelivered messages keep their place. */
    protected boolean keepsMessages() {
        return broker().redelivers();
    }

    /** Whether subscribers get the key of a message, and the attributes of a CloudEvent in its metadata. */
    protected boolean keepsMetadata() {
        return true;
    }

    /** Whether the broker shows waiting messages without a delivery. */
    protected boolean canPeek() {
        return true;
    }

    /** A failover of the broker's backing service. Null if it has no replicas. */
    protected @Nullable Failover plannedFailover() throws Exception {
        return null;
    }

    /** Whether a message that fails holds up only those with its key, however many wait or fail. */
    protected boolean isolatesFailures() {
        return false;
    }

    /** Whether the handler gets as many messages at a time as {@link SubscribeRequest#batchSize()} says. */
    protected boolean fillsBatches() {
        return false;
    }

    /** Whether the broker follows the {@code deliveryConcurrency} of a subscription. */
    protected boolean limitsConcurrency() {
        return false;
    }

    /** Whether the broker follows the {@code deliveryWindowBytes} of a subscription, also when many messages fail or wait for one. */
    protected boolean limitsBytes() {
        return false;
    }

    @BeforeEach
    final void openBroker() throws Exception {
        MessageBroker created = createBroker();
        broker = created;
        await(created.init());
    }

    @AfterEach
    final void closeBroker() {
        subscriptions.forEach(Disposable::dispose);
        if (broker != null) {
            await(broker.close());
        }
    }

    @Override
    public final Component component() {
        return broker();
    }

    private MessageBroker broker() {
        return Objects.requireNonNull(broker, "createBroker() failed");
    }

    @Test
    void a_subscriber_gets_every_message_of_its_topic_in_order() {
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(topic, received);
        subscribe(topic + "-other", new CopyOnWriteArrayList<>());

        for (int i = 0; i < 100; i++) {
            publish(topic, "message " + i);
        }

        eventually(() -> assertThat(received).hasSize(100));
        assertThat(received).startsWith("message 0", "message 1").endsWith("message 99");
    }

    @Test
    void a_message_keeps_its_bytes() {
        List<byte[]> received = new CopyOnWriteArrayList<>();
        byte[] bytes = {0, (byte) 0xff, '\n', '"', (byte) 0xc3};
        subscribe(topic, message -> Mono.fromRunnable(() -> received.add(message.data())));

        await(broker().publish(new BrokerMessage(topic, bytes, Map.of())));

        eventually(() -> assertThat(received).hasSize(1));
        assertThat(received.get(0)).isEqualTo(bytes);
    }

    @Test
    void data_that_could_be_taken_for_no_data_or_for_text_keep_their_bytes() {
        List<String> sent = List.of("", "6e756c6c", "00", "200a", "efbbbf7b7d", "089601", "eda0bd");
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(
                topic,
                message -> Mono.fromRunnable(() -> received.add(HexFormat.of().formatHex(message.data()))));

        sent.forEach(hex ->
                await(broker().publish(new BrokerMessage(topic, HexFormat.of().parseHex(hex), Map.of()))));

        eventually(() -> assertThat(received).containsExactlyInAnyOrderElementsOf(sent));
    }

    @Test
    void a_message_keeps_its_key_and_the_attributes_of_a_cloud_event_in_binary_mode() {
        assumeTrue(keepsMetadata(), "the broker does not keep metadata");
        String subject = "日本 \"ü\" 😀 100%";
        List<BrokerMessage> received = new CopyOnWriteArrayList<>();
        subscribe(topic, message -> Mono.fromRunnable(() -> received.add(message)));

        publish(
                topic,
                "<order/>",
                Map.of(
                        BrokerMessage.KEY,
                        "東京",
                        "content-type",
                        "application/xml",
                        "ce_specversion",
                        "1.0",
                        "ce_subject",
                        subject));

        eventually(() -> assertThat(received).hasSize(1));
        assertThat(received.get(0).key()).isEqualTo("東京");
        CloudEvent<String> event = CloudEvent.read(received.get(0), "pubsub", String.class, JsonCodec.standard());
        assertThat(event.data()).isEqualTo("<order/>");
        assertThat(event.subject()).isEqualTo(subject);
        assertThat(event.extensions()).containsEntry("datacontenttype", "application/xml");
    }

    @Test
    void a_failed_handler_does_not_end_the_subscription() {
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicInteger attempts = new AtomicInteger();
        subscribe(
                topic,
                message -> attempts.getAndIncrement() == 0
                        ? Mono.error(new IllegalStateException("not now"))
                        : Mono.fromRunnable(() -> received.add(text(message))));

        publish(topic, "first");
        publish(topic, "second");

        eventually(() -> assertThat(received).contains("second"));
    }

    @Test
    void a_message_whose_handler_failed_is_delivered_again() {
        assumeTrue(broker().redelivers(), "the broker does not redeliver");
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicInteger attempts = new AtomicInteger();
        subscribe(
                topic,
                message -> attempts.getAndIncrement() == 0
                        ? Mono.error(new IllegalStateException("not now"))
                        : Mono.fromRunnable(() -> received.add(text(message))));

        publish(topic, "important");

        eventually(() -> assertThat(received).contains("important"));
    }

    @Test
    void messages_with_a_key_stay_in_order_even_if_one_fails() {
        assumeTrue(keepsMessages(), "the broker does not keep messages");
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicInteger failures = new AtomicInteger();
        subscribe(
                topic,
                message -> text(message).equals("2") && failures.getAndIncrement() < 2
                        ? Mono.error(new IllegalStateException("not now"))
                        : Mono.fromRunnable(() -> received.add(text(message))));

        for (int i = 0; i < 10; i++) {
            publish(topic, Integer.toString(i), Map.of(BrokerMessage.KEY, "customer-7"));
        }

        eventually(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(10));
        assertThat(received.stream().distinct()).containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
    }

    @Test
    void the_messages_of_many_keys_stay_in_order() {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        subscribe(topic, message -> Mono.fromRunnable(() -> received.add(text(message))));

        for (int round = 0; round < 4; round++) {
            int number = round;
            publishAll(25, key -> keyed(key + "/" + number, "key-" + key));
        }

        eventually(() -> assertThat(Set.copyOf(received)).hasSize(100));
        for (int key = 0; key < 25; key++) {
            String prefix = key + "/";
            assertThat(received.stream().filter(text -> text.startsWith(prefix)).distinct())
                    .isSorted();
        }
    }

    @Test
    void a_failing_key_with_a_long_backlog_holds_up_no_other_and_goes_on_in_order() {
        assumeTrue(isolatesFailures(), "a failing message may hold up other keys");
        Queue<String> received = new ConcurrentLinkedQueue<>();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        subscribe(quickRetries(), failing(text -> text.equals("poison") && isBroken.get(), received));
        await(broker().publish(keyed("poison", "ann")));
        // Those of a round are published at the same time, so they have no order among themselves.
        for (int round = 0; round < 5; round++) {
            String prefix = round + "/";
            publishAll(100, number -> keyed(prefix + number, "ann"));
        }

        await(broker().publish(keyed("other key", "bob")));
        publish(topic, "no key");

        eventually(() -> assertThat(received).containsExactlyInAnyOrder("other key", "no key"));
        received.clear();
        isBroken.set(false);
        eventually(() -> assertThat(Set.copyOf(received)).hasSize(501));
        assertThat(received).first().isEqualTo("poison");
        assertThat(received.stream().distinct().skip(1).map(text -> text.charAt(0)))
                .isSorted();
    }

    @Test
    void many_failing_messages_and_keys_hold_up_no_other_and_are_not_lost() {
        assumeTrue(isolatesFailures(), "a failing message may hold up other keys");
        Queue<String> received = new ConcurrentLinkedQueue<>();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        subscribe(quickRetries(), failing(text -> text.startsWith("bad") && isBroken.get(), received));
        publishAll(250, number -> keyed("bad without key " + number, ""));
        publishAll(250, number -> keyed("bad " + number, "key-" + number));
        publishAll(250, number -> keyed("behind " + number, "key-" + number));

        await(broker().publish(keyed("other key", "bob")));
        publish(topic, "no key");

        eventually(() -> assertThat(received).containsExactlyInAnyOrder("other key", "no key"));
        isBroken.set(false);
        eventually(() -> assertThat(Set.copyOf(received)).hasSize(752));
        List<String> order = List.copyOf(received);
        for (int number = 0; number < 250; number++) {
            assertThat(order.indexOf("bad " + number)).isLessThan(order.indexOf("behind " + number));
        }
    }

    @Test
    void a_bulk_subscription_gets_a_full_batch_at_once() {
        assumeTrue(fillsBatches(), "the broker hands over fewer messages at a time");
        AtomicInteger running = new AtomicInteger();
        subscribe(
                new SubscribeRequest(topic, "bulk", Map.of(), 150, Mono.never()),
                message -> Mono.<Void>never().doFirst(running::incrementAndGet));

        publishAll(150, number -> keyed("message " + number, ""));

        eventually(() -> assertThat(running).hasValue(150));
    }

    @Test
    void a_backlog_of_one_key_is_handed_over_in_full_batches() {
        assumeTrue(fillsBatches() && keepsMessages(), "the broker hands over fewer messages at a time, or keeps none");
        await(broker().createGroup(topic, "bulk"));
        publishAll(300, number -> keyed("message " + number, "ann"));
        List<MonoSink<Void>> batch = new ArrayList<>();
        AtomicInteger batches = new AtomicInteger();
        MessageBroker.MessageHandler handler = message -> Mono.create(result -> {
            List<MonoSink<Void>> full = List.of();
            synchronized (batch) {
                batch.add(result);
                if (batch.size() == 100) {
                    full = List.copyOf(batch);
                    batch.clear();
                    batches.incrementAndGet();
                }
            }
            full.forEach(MonoSink::success);
        });

        subscriptions.add(broker().subscribe(new SubscribeRequest(topic, "bulk", Map.of(), 100, Mono.never()), handler)
                .subscribe(done -> {}, error -> {}));

        eventually(() -> assertThat(batches).hasValueGreaterThanOrEqualTo(3));
    }

    @Test
    void a_subscription_holds_no_more_bytes_than_its_window() {
        assumeTrue(limitsBytes(), "the broker has its own window");
        await(broker().createGroup(topic, "large"));
        publishAll(10, number -> keyed("x".repeat(40_000), ""));
        Queue<MonoSink<Void>> running = new ConcurrentLinkedQueue<>();
        SubscribeRequest request =
                new SubscribeRequest(topic, "large", Map.of("deliveryWindowBytes", "100000"), 1, Mono.never());

        subscriptions.add(broker().subscribe(request, message -> Mono.create(running::add))
                .subscribe(done -> {}, error -> {}));

        for (int finished = 0; finished < 10; finished++) {
            eventually(() -> assertThat(running).isNotEmpty());
            // The third one exceeds the window, and a retry may be fetched beside it.
            assertThat(running).hasSizeLessThanOrEqualTo(4);
            running.remove().success();
        }
    }

    @Test
    void a_subscription_sets_its_concurrency() {
        assumeTrue(limitsConcurrency(), "the broker has its own concurrency");
        Queue<MonoSink<Void>> running = new ConcurrentLinkedQueue<>();
        subscribe(
                new SubscribeRequest(topic, "three", Map.of("deliveryConcurrency", "3"), 1, Mono.never()),
                message -> Mono.create(running::add));

        publishAll(6, number -> keyed("message " + number, ""));

        for (int finished = 0; finished < 4; finished++) {
            eventually(() -> assertThat(running).hasSize(3));
            running.remove().success();
        }
    }

    @Test
    void a_cancelled_subscription_gets_no_more_messages() {
        List<String> cancelled = new CopyOnWriteArrayList<>();
        List<String> others = new CopyOnWriteArrayList<>();
        Disposable subscription = subscribe(topic, cancelled);
        publish(topic, "before");
        eventually(() -> assertThat(cancelled).containsExactly("before"));

        subscription.dispose();
        subscribe(topic, others);
        publish(topic, "after");

        eventually(() -> assertThat(others).contains("after"));
        assertThat(cancelled).containsExactly("before");
    }

    @Test
    void a_message_that_was_not_acknowledged_is_delivered_to_the_next_subscriber_of_the_group() {
        assumeTrue(keepsMessages(), "the broker does not keep messages");
        List<String> started = new CopyOnWriteArrayList<>();
        List<String> received = new CopyOnWriteArrayList<>();
        Disposable crashed = subscribe("crash", Mono.never(), message -> {
            started.add(text(message));
            return Mono.never();
        });
        publish(topic, "important");
        eventually(() -> assertThat(started).contains("important"));

        crashed.dispose();
        subscribe("crash", Mono.never(), message -> Mono.fromRunnable(() -> received.add(text(message))));

        eventually(() -> assertThat(received).contains("important"));
    }

    @Test
    void a_stopped_subscription_finishes_its_message_and_gets_no_more() {
        Sinks.Empty<Void> stop = Sinks.empty();
        Sinks.Empty<Void> finished = Sinks.empty();
        List<String> received = new CopyOnWriteArrayList<>();
        Disposable subscription = subscribe("stop", stop.asMono(), message -> {
            received.add(text(message));
            return finished.asMono();
        });
        publish(topic, "last");
        eventually(() -> assertThat(received).containsExactly("last"));

        stop.tryEmitEmpty();
        assertThat(subscription.isDisposed()).isFalse();
        finished.tryEmitEmpty();
        eventually(() -> assertThat(subscription.isDisposed()).isTrue());

        List<String> others = new CopyOnWriteArrayList<>();
        subscribe("stop", Mono.never(), message -> Mono.fromRunnable(() -> others.add(text(message))));
        publish(topic, "next");
        eventually(() -> assertThat(others).containsExactly("next"));
        assertThat(received).containsExactly("last");
    }

    @Test
    void messages_wait_for_a_group_without_subscriber() {
        await(broker().createGroup(topic, "later"));
        assumeTrue(await(broker().countWaiting(topic, "later")) != null, "the broker does not count messages");
        for (String text : List.of("a", "b", "c")) {
            publish(topic, text);
        }

        assertThat(await(broker().countWaiting(topic, "later"))).isEqualTo(3);
        assertThat(await(
                        broker().peek(topic, "later", 2).map(BrokerChecks::text).collectList()))
                .isEqualTo(canPeek() ? List.of("a", "b") : List.of());

        List<String> received = new CopyOnWriteArrayList<>();
        subscribe("later", Mono.never(), message -> Mono.fromRunnable(() -> received.add(text(message))));
        eventually(() -> assertThat(received).containsExactly("a", "b", "c"));
        eventually(
                () -> assertThat(await(broker().countWaiting(topic, "later"))).isZero());
    }

    @Test
    void a_broker_is_unhealthy_on_a_read_only_server_and_follows_the_failover() throws Exception {
        Failover failover = plannedFailover();
        assumeTrue(failover != null, "skipped: the broker's test has no failover");
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(topic, received);
        publish(topic, "before");
        BrokerMessage after = new BrokerMessage(topic, "after".getBytes(StandardCharsets.UTF_8), Map.of());

        FailoverCheck.run(Objects.requireNonNull(failover), broker(), Mono.defer(() -> broker().publish(after)));

        eventually(() -> assertThat(received).contains("before", "after"));
    }

    @Test
    void many_and_large_waiting_messages_can_be_read() {
        await(broker().createGroup(topic, "later"));
        assumeTrue(canPeek() && await(broker().countWaiting(topic, "later")) != null, "the broker cannot peek");
        // More bytes and more messages than a page has.
        List<Integer> sizes =
                IntStream.range(0, 120).mapToObj(i -> i < 12 ? 400_000 + i : i).toList();
        sizes.forEach(size -> await(broker().publish(
                        new BrokerMessage(topic, new byte[size], Map.of(BrokerMessage.KEY, "one partition")))));

        assertThat(await(broker().peek(topic, "later", Integer.MAX_VALUE)
                        .map(message -> message.data().length)
                        .collectList()))
                .isEqualTo(sizes);
    }

    @Test
    void dead_letters_in_a_shared_topic_are_discarded_and_replayed_for_one_subscription() throws Exception {
        new DeadLetterChecks(broker(), this::createBroker, topic).sharedTopic(canPeek());

        List<BrokerMessage> replayed = new CopyOnWriteArrayList<>();
        subscribe(
                SubscribeRequest.of(topic + DeadLetterChecks.PAYMENTS),
                message -> Mono.fromRunnable(() -> replayed.add(message)));
        DeadLetterChecks.assertReplayedPayments(replayed);
    }

    @Test
    void a_message_that_is_no_event_holds_up_neither_its_key_nor_another_topic() throws Exception {
        new DeadLetterChecks(broker(), this::createBroker, topic).invalidMessages();
    }

    @Test
    void closing_the_broker_ends_its_subscriptions() {
        Disposable subscription = subscribe(topic, new CopyOnWriteArrayList<>());

        await(broker().close());

        eventually(() -> assertThat(subscription.isDisposed()).isTrue());
    }

    private Disposable subscribe(String to, List<String> received) {
        return subscribe(to, message -> Mono.fromRunnable(() -> received.add(text(message))));
    }

    /** A group of its own, so that it gets all messages. */
    private Disposable subscribe(String to, MessageBroker.MessageHandler handler) {
        return subscribe(
                new SubscribeRequest(to, "group-" + GROUPS.incrementAndGet(), Map.of(), 1, Mono.never()), handler);
    }

    private Disposable subscribe(String group, Mono<Void> stop, MessageBroker.MessageHandler handler) {
        return subscribe(new SubscribeRequest(topic, group, Map.of(), 1, stop), handler);
    }

    /** Subscribes and waits until messages arrive: a broker may need a moment. */
    private Disposable subscribe(SubscribeRequest request, MessageBroker.MessageHandler handler) {
        AtomicInteger probes = new AtomicInteger();
        Disposable subscription = Calls.nonBlocking(broker().subscribe(
                                request,
                                message -> text(message).equals("probe")
                                        ? Mono.fromRunnable(probes::incrementAndGet)
                                        : handler.handle(message)))
                .subscribe(done -> {}, error -> {});
        subscriptions.add(subscription);
        Awaitility.await().atMost(Calls.TIMEOUT).until(() -> {
            publish(request.topic(), "probe");
            return probes.get() > 0;
        });
        return subscription;
    }

    private void publish(String to, String text) {
        publish(to, text, Map.of());
    }

    private void publish(String to, String text, Map<String, String> metadata) {
        await(broker().publish(new BrokerMessage(to, text.getBytes(StandardCharsets.UTF_8), metadata)));
    }

    private SubscribeRequest quickRetries() {
        Map<String, String> metadata =
                new HashMap<>(Map.of("redeliveryInitialInterval", "200ms", "redeliveryMaxInterval", "200ms"));
        if (limitsBytes()) {
            // Too small for the messages that fail or wait.
            metadata.put("deliveryWindowBytes", "50000");
        }
        return new SubscribeRequest(topic, "retries", metadata, 1, Mono.never());
    }

    private static MessageBroker.MessageHandler failing(Predicate<String> fails, Queue<String> received) {
        return message -> fails.test(text(message))
                ? Mono.error(new IllegalStateException("not now"))
                : Mono.fromRunnable(() -> received.add(text(message)));
    }

    private BrokerMessage keyed(String text, String key) {
        return new BrokerMessage(
                topic,
                text.getBytes(StandardCharsets.UTF_8),
                key.isEmpty() ? Map.of() : Map.of(BrokerMessage.KEY, key));
    }

    private void publishAll(int count, IntFunction<BrokerMessage> messages) {
        await(Flux.range(0, count)
                .flatMap(number -> broker().publish(messages.apply(number)), 64)
                .then());
    }
}
