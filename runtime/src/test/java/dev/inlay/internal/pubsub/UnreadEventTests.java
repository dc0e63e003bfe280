package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.contract.ApplicationVersions;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A listener without a dead letter topic cannot read an event, on a broker such as Kafka that has no dead letters of its own. */
class UnreadEventTests extends PubsubFixture implements RuleDirectory {

    private static final String ENTRY = "pubsub/payments";
    private static final String CARD = "{\"order\":1,\"method\":\"CARD\"}";
    private static final String WALLET = "{\"order\":2,\"method\":\"WALLET\"}";
    private static final String IS_WALLET = "event.data.method == \"WALLET\"";

    private static final int MAX_MESSAGE = 1 << 20;

    private volatile boolean knowsAllInstances = true;

    enum Method {
        CARD
    }

    record Paid(int order, Method method) {}

    enum NewMethod {
        CARD,
        WALLET
    }

    record WithConstant(int order, NewMethod method) {}

    record WithField(int order, Method method, int tip) {}

    record WithOtherName(int number, Method method) {}

    private final ApplicationVersions versions = new ApplicationVersions();
    private final Contracts own = versions.create();
    private final List<MessageBroker.MessageHandler> handlers = new CopyOnWriteArrayList<>();
    private final List<Object> handled = new CopyOnWriteArrayList<>();
    private final CountingBroker broker = new CountingBroker();
    private Subscription.@Nullable Batches batches;
    private String match = "";
    private volatile Map<String, Set<String>> others = Map.of();
    private volatile long keptBefore;

    private class CountingBroker implements MessageBroker {

        @Override
        public boolean redelivers() {
            return redelivers;
        }

        @Override
        public Mono<Void> publish(BrokerMessage message) {
            return message.topic().equals(full) || message.data().length > MAX_MESSAGE
                    ? Mono.error(new IllegalStateException("not authorized"))
                    : Mono.fromRunnable(() -> published.add(message));
        }

        @Override
        public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
            if (request.group().isEmpty()) {
                handlers.add(handler);
                return request.stop();
            }
            return peek(request.topic(), request.group(), 100)
                    .concatMap(letter -> handler.handle(letter).doOnSuccess(done -> published.remove(letter)))
                    .then(request.stop());
        }

        @Override
        public Mono<Long> countWaiting(String topic, String group) {
            return peek(topic, group, 100).count().map(count -> count + keptBefore);
        }

        @Override
        public Flux<BrokerMessage> peek(String topic, String group, int limit) {
            return Flux.fromIterable(published).filter(each -> each.topic().equals(topic));
        }
    }

    /** As SQS, which keeps dead letters for a limited time. */
    private final class NotCountingBroker extends CountingBroker implements OwnDeadLetters {

        @Override
        public Mono<Long> countWaiting(String topic, String group) {
            return Mono.empty();
        }

        @Override
        public Mono<Usage> deadLetterUsage(String topic) {
            return Mono.just(new Usage(0, 0));
        }

        @Override
        public Place undeliverablePlace() {
            return Place.NONE;
        }
    }

    private final class Listener implements EventHandler {

        @Override
        public Type dataType() {
            return Paid.class;
        }

        @Override
        public Mono<Void> handle(List<Received> events) {
            return Mono.fromRunnable(() -> events.forEach(each -> {
                if (!(each.event().data() instanceof Paid paid) || paid.order() < 0) {
                    throw new DropEventException("no such order");
                }
                handled.add(paid);
            }));
        }
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        return broker;
    }

    @Override
    void prepare(ManagedRuntime runtime) {
        runtime.client(TopicRegistry.class).register(subscription(), Map.of("book", new Listener()));
        runtime.client(ListenerRegistry.class).declare(subscription(), Map.of("book", Paid.class), own);
        runtime.client(RuleDirectory.User.class).use(this);
        versions.publish(own);
    }

    /** Starts another version of the application, which is a later one if this instance has started. */
    private Contracts deploy(String entry, Type type) {
        Contracts other = versions.create();
        other.declare(Declaration.of(WorkKind.LISTENER, entry).withValue(type), JsonCodec.standard());
        versions.publish(other);
        others = Map.of("pubsub/payments/app", Set.of(match));
        return other;
    }

    private void stop(Contracts other) {
        versions.stop(other);
        others = Map.of();
    }

    private void assertIsLeft(String data) {
        assertThatThrownBy(() -> delivery(data).block(LIMIT)).isInstanceOf(HandBackException.class);
    }

    private Subscription subscription() {
        List<Subscription.Route> routes = List.of(new Subscription.Route(match, "book"));
        return new Subscription("pubsub", "payments", routes, "", Map.of(), batches, Subscription.Type.PROGRAMMATIC);
    }

    @Override
    public Mono<Void> advertise(Map<String, Set<String>> rules) {
        return Mono.empty();
    }

    @Override
    public boolean knowsAllInstances() {
        return knowsAllInstances;
    }

    @Override
    public Map<String, Set<String>> ofOthers() {
        return others;
    }

    private static BrokerMessage message(String data) {
        return new BrokerMessage(
                "payments", ("{\"id\":\"1\",\"data\":" + data + "}").getBytes(UTF_8), Map.of(BrokerMessage.KEY, "ann"));
    }

    private Mono<Void> delivery(String data) {
        // Even a wait for a true condition takes a poll interval, and some tests make a thousand deliveries.
        if (handlers.isEmpty()) {
            await().atMost(LIMIT).until(() -> !handlers.isEmpty());
        }
        return handlers.get(0).handle(message(data));
    }

    @Test
    void a_dead_letter_is_encrypted_also_if_the_broker_then_refuses_its_size() throws IOException {
        keys = Keyring.of(AesKey.of("0f".repeat(32)), List.of());
        start("", "");
        String large = "{\"order\":3,\"method\":\"" + "W".repeat(MAX_MESSAGE * 9 / 10) + "\"}";

        delivery(WALLET).block(LIMIT);
        assertIsLeft(large);

        assertThat(published)
                .singleElement()
                .satisfies(letter -> assertThat(letter.data()).asString().matches(Ciphertext.PATTERN));
        runtime().client(RawTopicClient.class).replay("pubsub", "payments").block(LIMIT);
        assertThat(published)
                .map(BrokerMessage::data)
                .containsExactly(message(WALLET).data());
    }

    @Test
    void an_encrypted_event_keeps_its_key_and_its_time_to_live_in_any_spelling() throws IOException {
        keys = Keyring.of(AesKey.of("0f".repeat(32)), List.of());
        start("{name: encryptEvents, value: 'true'}", "");

        runtime()
                .client(RawPublishClient.class)
                .publish(new PublishRequest(
                        "pubsub",
                        "orders",
                        CARD.getBytes(UTF_8),
                        "application/json",
                        Map.of("partitionkey", "ann", "TTLInSeconds", "5"),
                        MessageHeaders.empty()))
                .block(LIMIT);

        assertThat(published).singleElement().satisfies(event -> {
            assertThat(event.data()).asString().matches(Ciphertext.PATTERN);
            assertThat(event.key()).isEqualTo("ann");
            assertThat(event.timeToLive()).hasSeconds(5);
        });
    }

    @Test
    void theEventIsKeptAsADeadLetterThatIsCountedAndCanBeReplayed() throws IOException {
        start("", "");
        RawTopicClient letters = runtime().client(RawTopicClient.class);
        assertThat(letters.subscriptions().block(LIMIT))
                .extracting(SubscriptionStatus::deadLetters)
                .containsOnlyNulls();

        delivery(WALLET).block(LIMIT);

        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
        assertThat(letters.subscriptions().block(LIMIT))
                .extracting(SubscriptionStatus::deadLetters)
                .containsExactly(1L);
        assertThat(letters.deadLetters("pubsub", "payments", 10).block(LIMIT)).hasSize(1);

        letters.replay("pubsub", "payments").block(LIMIT);
        await().atMost(LIMIT).until(() -> topics().equals(List.of("payments")));
        assertThat(published.get(0).data()).isEqualTo(message(WALLET).data());
    }

    @Test
    void theRestOfItsBatchIsHandled() throws IOException {
        batches = new Subscription.Batches(2, LIMIT);
        start("", "");

        Mono.when(delivery(WALLET), delivery(CARD)).block(LIMIT);

        assertThat(handled).containsExactly(new Paid(1, Method.CARD));
        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void anEventThatTheListenerDropsIsDiscarded() throws IOException {
        start("", "");

        delivery("{\"order\":-1}").block(LIMIT);

        assertThat(published).isEmpty();
    }

    @Test
    void the_topic_has_no_limit() throws IOException {
        start("", "");
        keptBefore = 1_000_000;

        Flux.range(0, 1_001).concatMap(_ -> delivery(WALLET)).blockLast(LIMIT);

        assertThat(published).hasSize(1_001);
    }

    @Test
    void a_broker_that_has_refused_the_topic_is_asked_again_after_a_minute() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        OwnDeadLetterTopic topic = new OwnDeadLetterTopic(subscription(), TimeSource.of(clock));
        Mono<Boolean> adding = Mono.defer(() -> topic.add(broker, "", message(WALLET)));
        full = OwnDeadLetters.TOPIC;
        assertThat(adding.block(LIMIT)).isFalse();

        full = "";
        assertThat(adding.block(LIMIT)).isFalse();
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(adding.block(LIMIT)).isTrue();
    }

    @Test
    void aBrokerThatCannotCountGetsTheEventIfItKeepsDeadLetters() {
        OwnDeadLetterTopic topic = new OwnDeadLetterTopic(subscription(), TimeSource.system());

        assertThat(topic.add(new NotCountingBroker(), "", message(WALLET)).block(LIMIT))
                .isTrue();
        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void anEventWithANewConstantIsLeftToTheNewVersionAndIsKeptAfterARollback() throws IOException {
        start("", "");
        Contracts next = deploy(ENTRY, WithConstant.class);

        assertIsLeft(WALLET);
        others = Map.of(); // as before the new instance has subscribed
        assertIsLeft(WALLET);
        delivery(CARD).block(LIMIT);
        assertThat(handled).hasSize(1);
        assertThat(published).isEmpty();

        stop(next);
        delivery(WALLET).block(LIMIT);
        assertThat(published)
                .singleElement()
                .satisfies(letter -> assertThat(letter.metadata().get(Subscription.DEAD_LETTER_REASON))
                        .contains("has the constant WALLET", "cure: deploy the newer version"));
    }

    @Test
    void anEventIsNotLeftToAnInstanceInAnotherConsumerGroup() throws IOException {
        start("", "");
        deploy(ENTRY, WithConstant.class);
        others = Map.of("pubsub/payments/east", Set.of(""));

        delivery(WALLET).block(LIMIT);

        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void theLaterEventsOfItsKeyInABatchDoNotOvertakeAnEventThatIsLeft() throws IOException {
        batches = new Subscription.Batches(3, LIMIT);
        start("", "");
        deploy(ENTRY, WithConstant.class);

        List<Boolean> accepted = Flux.just(CARD, WALLET, CARD)
                .flatMapSequential(
                        data -> delivery(data).thenReturn(true).onErrorReturn(HandBackException.class, false))
                .collectList()
                .block(LIMIT);

        assertThat(accepted).containsExactly(true, false, false);
        assertThat(handled).hasSize(1);
    }

    @Test
    void an_event_that_cannot_be_kept_waits() throws IOException {
        start("", "");
        full = OwnDeadLetters.TOPIC;
        stop(deploy(ENTRY, WithConstant.class));

        assertIsLeft(WALLET);
        assertIsLeft("{\"method\":\"CASH\"}");
    }

    @Test
    void aRenamedFieldIsNotReadAsZero() throws IOException {
        stop(deploy(ENTRY, WithOtherName.class));
        start("", "");

        delivery("{\"number\":7,\"method\":\"CARD\"}").block(LIMIT);

        assertThat(handled).isEmpty();
        assertThat(published.get(0).metadata().get(Subscription.DEAD_LETTER_REASON))
                .contains("@JsonAlias(\"number\")");
    }

    @Test
    void aNewFieldMakesAnEventWaitOnlyForAnInstanceThatIsRunning() throws IOException {
        String withTip = "{\"order\":1,\"method\":\"CARD\",\"tip\":5}";
        start("", "");
        Contracts next = deploy(ENTRY, WithField.class);

        assertIsLeft(withTip);

        stop(next);
        delivery(withTip).block(LIMIT);
        assertThat(handled).hasSize(1);
        assertThat(published).isEmpty();
    }

    @Test
    void anEventForARouteThatARollbackHasRemovedIsKeptButNotOneForAnEarlierRoute() throws IOException {
        match = "event.data.method == \"CARD\"";
        stop(deploy(ENTRY + " if event.data.method == \"CASH\"", Object.class));
        start("", "");
        stop(deploy(ENTRY + " if " + IS_WALLET, WithConstant.class));

        delivery("{\"method\":\"CASH\"}").block(LIMIT);
        assertThat(published).isEmpty();
        delivery(WALLET).block(LIMIT);
        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void theDefaultRouteLeavesAnEventToAnInstanceWithARuleForIt() throws IOException {
        others = Map.of("pubsub/payments/app", Set.of("", "event.data.order == 1"));
        start("", "");

        assertIsLeft(CARD);
        assertThat(handled).isEmpty();
    }

    @Test
    void theDefaultRouteLeavesWhatItCannotReadToAnInstanceWithARuleForIt() throws IOException {
        others = Map.of("pubsub/payments/app", Set.of("", IS_WALLET));
        start("", "");

        assertThatThrownBy(() -> delivery(WALLET).block(LIMIT)).isInstanceOf(HandBackException.class);
        assertThat(published).isEmpty();

        delivery("{\"method\":\"CASH\"}").block(LIMIT);
        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void anEventForTheRouteOfAnotherInstanceIsKeptIfTheBrokerDoesNotRedeliver() throws IOException {
        redelivers = false;
        match = "event.data.method == \"CARD\"";
        others = Map.of("pubsub/payments/app", Set.of(IS_WALLET));
        start("", "");

        delivery("{\"method\":\"CASH\"}").block(LIMIT);
        assertThat(published).isEmpty();

        delivery(WALLET).block(LIMIT);
        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }

    @Test
    void anEventWithoutARouteIsKeptIfTheRoutesOfOtherInstancesAreUnknown() throws IOException {
        knowsAllInstances = false;
        match = "event.data.method == \"CARD\"";
        start("", "");

        delivery(WALLET).block(LIMIT);

        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC);
    }
}
