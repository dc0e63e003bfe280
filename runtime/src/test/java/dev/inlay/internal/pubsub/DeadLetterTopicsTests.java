package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.TestBlocks;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.pubsub.RawTopicClient.Progress;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Three dead letters that do not name their subscription, as Dapr and older releases store them; the last is no CloudEvent. */
class DeadLetterTopicsTests implements BrokerUnderTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final AppIdentity APP = new AppIdentity("app", "");
    private static final Subscription ORDERS = subscription("orders", "rejected", Map.of());
    private static final Subscription PAYMENTS = subscription("payments", "rejected", Map.of());

    private final List<BrokerMessage> waiting =
            new CopyOnWriteArrayList<>(List.of(event("orders"), event("rejected"), message("raw")));
    private final List<Subscription> subscriptions = new ArrayList<>(List.of(ORDERS));
    private final List<BrokerMessage> published = new ArrayList<>();
    private String full = "";
    private boolean canCreateGroups = true;
    private boolean isDown;

    @SuppressWarnings("NullAway") // The access to other applications is not needed.
    private final BlockContext context =
            TestBlocks.context(APP, this, null, TimeSource.of(VirtualTimeScheduler.create()));

    private final RawTopicClient client =
            new DeadLetterTopics(context, new EventCipher(context.keys(), context.time()), () -> subscriptions);

    private static Subscription subscription(String topic, String deadLetterTopic, Map<String, String> metadata) {
        return new Subscription("pubsub", topic, List.of(), deadLetterTopic, metadata, Subscription.Type.DECLARATIVE);
    }

    private static BrokerMessage event(String topic) {
        return message("{\"specversion\":\"1.0\",\"topic\":\"" + topic + "\"}");
    }

    private static BrokerMessage letter(String appId, Subscription subscription) {
        return new DeadLetterFormat(appId, subscription).letter(message("raw"), "not wanted");
    }

    private static BrokerMessage message(String text) {
        return new BrokerMessage(
                "rejected",
                text.getBytes(StandardCharsets.UTF_8),
                Map.of("partitionKey", "7", "deadLetterReason", "status 500"));
    }

    @Test
    void messages_that_wait_are_counted() {
        assertThat(client.subscriptions().block(LIMIT)).containsExactly(new SubscriptionStatus(ORDERS, null, 3L));
        assertThat(client.deadLetters("pubsub", "orders", 2).block(LIMIT)).hasSize(2);
    }

    @Test
    void a_count_that_fails_does_not_look_like_a_topic_without_dead_letters() {
        isDown = true;

        assertThat(client.subscriptions().block(LIMIT))
                .containsExactly(new SubscriptionStatus(ORDERS, null, null, true));
    }

    @Test
    void dead_letters_return_to_the_topics_they_came_from() {
        List<BrokerMessage> before = List.copyOf(waiting);

        assertThat(client.replay("pubsub", "orders").block(LIMIT)).isEqualTo(new Progress(3, true));

        assertThat(waiting).isEmpty();
        assertThat(published).extracting(BrokerMessage::topic).containsExactly("orders", "orders", "orders");
        assertThat(published)
                .extracting(BrokerMessage::data)
                .isEqualTo(before.stream().map(BrokerMessage::data).toList());
        assertThat(published)
                .allSatisfy(message -> assertThat(message.metadata())
                        .isEqualTo(Map.of(
                                "partitionKey",
                                "7",
                                DeadLetterMetadata.REPLAY_FOR,
                                DeadLetterMetadata.subscriber(APP.appId(), APP.appId()))));
    }

    @Test
    void a_dead_letter_that_cannot_be_published_remains() {
        full = "orders";
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.replay("pubsub", "orders").block(LIMIT))
                .withMessageContaining("the topic is full");
        assertThat(waiting).hasSize(3);
    }

    @Test
    void a_dead_letter_says_why_it_is_one() {
        new DeadLetters(ORDERS, new Publisher(context), context)
                .add(waiting.get(0), "status\r\n500")
                .block(LIMIT);
        assertThat(published)
                .singleElement()
                .satisfies(letter -> assertThat(letter.metadata())
                        .containsEntry("deadLetterReason", "status 500")
                        .containsEntry("partitionKey", "7"));
    }

    @Test
    void dead_letters_can_be_discarded() {
        assertThat(client.discard("pubsub", "orders").block(LIMIT)).isEqualTo(new Progress(3, true));
        assertThat(waiting).isEmpty();
        assertThat(published).isEmpty();
    }

    @Test
    void those_of_other_topics_and_applications_are_neither_shown_nor_discarded() {
        waiting.clear();
        List<BrokerMessage> others = List.of(letter("app", PAYMENTS), letter("bank", ORDERS), event("payments"));
        BrokerMessage own = letter("app", ORDERS);
        waiting.addAll(others);
        waiting.add(2, own);

        assertThat(client.deadLetters("pubsub", "orders", 1).block(LIMIT)).containsExactly(own);
        assertThat(client.subscriptions().block(LIMIT)).containsExactly(new SubscriptionStatus(ORDERS, null, 1L));
        assertThat(client.discard("pubsub", "orders").block(LIMIT)).isEqualTo(new Progress(1, true));

        assertThat(waiting).hasSameSizeAs(others).zipSatisfy(others, (kept, before) -> {
            assertThat(kept.data()).isEqualTo(before.data());
            assertThat(kept.metadata()).containsAllEntriesOf(before.metadata());
        });
    }

    @Test
    void those_of_others_are_not_replayed_and_not_touched_without_need() {
        waiting.clear();
        waiting.addAll(List.of(letter("app", PAYMENTS), event("payments")));

        assertThat(client.replay("pubsub", "orders").block(LIMIT)).isEqualTo(new Progress(0, true));

        assertThat(published).isEmpty();
        assertThat(waiting).hasSize(2);
    }

    @Test
    void one_of_another_subscription_stays_if_it_cannot_be_requeued() {
        BrokerMessage other = letter("app", PAYMENTS);
        waiting.add(other);
        full = "rejected";

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.discard("pubsub", "orders").block(LIMIT));

        assertThat(waiting).containsExactly(other);
    }

    @Test
    void the_whole_topic_can_be_shown_and_discarded() {
        waiting.add(letter("removed", ORDERS));

        assertThat(client.allDeadLetters("pubsub", "orders", 10).block(LIMIT)).hasSize(4);
        assertThat(client.discardAll("pubsub", "orders").block(LIMIT)).isEqualTo(new Progress(4, true));
        assertThat(waiting).isEmpty();
    }

    @Test
    void an_old_one_without_event_belongs_to_the_raw_subscription() {
        subscriptions.add(subscription("files", "rejected", Map.of("rawPayload", "true")));

        assertThat(client.deadLetters("pubsub", "orders", 10).block(LIMIT)).isEqualTo(waiting.subList(0, 2));
        assertThat(client.deadLetters("pubsub", "files", 10).block(LIMIT)).contains(waiting.get(2));
    }

    @Test
    void an_old_one_of_a_subscriber_of_dead_letters_belongs_to_it() {
        subscriptions.add(subscription("payments", "orders", Map.of()));
        waiting.add(event("payments"));

        assertThat(client.deadLetters("pubsub", "orders", 10).block(LIMIT)).hasSize(4);
    }

    @Test
    void nothing_is_replayed_if_the_subscription_would_not_get_it() {
        canCreateGroups = false;

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.replay("pubsub", "orders").block(LIMIT))
                .withMessageContaining("no queue");

        assertThat(published).isEmpty();
        assertThat(waiting).hasSize(3);
    }

    @Test
    void a_replayed_event_does_not_expire() {
        waiting.clear();
        waiting.add(message("{\"specversion\":\"1.0\",\"expiration\":\"2020-01-01T00:00:00Z\",\"data\":1.10}"));

        client.replay("pubsub", "orders").block(LIMIT);

        assertThat(published.get(0).data())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"specversion\":\"1.0\",\"data\":1.10}");
    }

    @Test
    void a_subscriber_of_the_dead_letter_topic_gets_each_once_even_after_its_expiration() {
        List<BrokerMessage> delivered = new ArrayList<>();
        Subscription alerts = new Subscription(
                "pubsub", "rejected", List.of(new Subscription.Route("", "/")), "", Map.of(), ORDERS.type());
        MessageHandler delivery = new DeliveryFactory(context, new Publisher(context), (event, trace) -> {
                    delivered.add(event.message());
                    return Mono.just(DeliveryStatus.SUCCESS);
                })
                .handlers(alerts, () -> false, Mono.never())
                .apply(alerts);
        BrokerMessage letter = message("{\"specversion\":\"1.0\",\"expiration\":\"2020-01-01T00:00:00Z\"}");

        delivery.handle(letter).block(LIMIT);
        delivery.handle(DeadLetterFormat.requeued(letter, "rejected", "1")).block(LIMIT);

        assertThat(delivered).containsExactly(letter);
    }

    @Test
    void a_topic_without_dead_letters_is_named() {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.replay("pubsub", "payments").block(LIMIT))
                .withMessageContaining("topic 'payments' of 'pubsub'");
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return canCreateGroups ? Mono.empty() : Mono.error(new IllegalStateException("no queue"));
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        if (isDown) {
            return Mono.error(new IllegalStateException("no connection"));
        }
        return group.equals(Subscription.DEAD_LETTER_GROUP) ? Mono.just((long) waiting.size()) : Mono.empty();
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Flux.fromIterable(waiting).take(limit);
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.fromRunnable(() -> {
            if (message.topic().equals(full)) {
                throw new IllegalStateException("the topic is full");
            }
            published.add(message);
            if (message.topic().equals("rejected")) {
                waiting.add(message);
            }
        });
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Flux.fromIterable(List.copyOf(waiting))
                .concatMap(message -> handler.handle(message)
                        .doOnSuccess(done -> waiting.remove(message))
                        .onErrorComplete())
                .concatWith(Mono.never())
                .takeUntilOther(request.stop())
                .then();
    }
}
