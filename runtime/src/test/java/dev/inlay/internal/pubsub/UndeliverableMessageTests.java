package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.delivery.MessagePosition;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A message that is no CloudEvent reaches a subscription without dead letter topic. */
class UndeliverableMessageTests extends PubsubFixture {

    private static final String WITHOUT_DEAD_LETTERS = SUBSCRIPTION.replace("  deadLetterTopic: rejected\n", "");

    private final List<MessageBroker.MessageHandler> handlers = new CopyOnWriteArrayList<>();
    private volatile Usage usage = new Usage(0, 0);
    private volatile OwnDeadLetters.Place place = OwnDeadLetters.Place.TOPIC;

    private final class KeepingBroker implements MessageBroker, OwnDeadLetters {

        @Override
        public Mono<Void> publish(BrokerMessage message) {
            return Mono.fromRunnable(() -> published.add(message));
        }

        @Override
        public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
            handlers.add(handler);
            return request.stop();
        }

        @Override
        public Place undeliverablePlace() {
            return place;
        }

        @Override
        public Mono<Usage> deadLetterUsage(String topic) {
            return Mono.just(usage);
        }
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        return new KeepingBroker();
    }

    private Mono<Void> delivery() {
        return delivery("21.5");
    }

    private Mono<Void> delivery(String data) {
        await().atMost(LIMIT).until(() -> !handlers.isEmpty());
        return handlers.get(0).handle(new BrokerMessage("orders", data.getBytes(UTF_8), Map.of()));
    }

    private static Mono<Boolean> adding(OwnDeadLetterTopic topic, MessageBroker broker, int bytes) {
        return Mono.defer(() -> topic.add(broker, "", new BrokerMessage("", new byte[bytes], Map.of())));
    }

    private static OwnDeadLetterTopic topicOf(String source, TimeSource time) {
        return new OwnDeadLetterTopic(
                new Subscription("pubsub", source, List.of(), "", Map.of(), Subscription.Type.PROGRAMMATIC), time);
    }

    @Test
    void a_database_keeps_and_counts_the_messages_of_any_subscription_beyond_that_limit() throws IOException {
        MeterRegistry meters = new SimpleMeterRegistry();
        telemetry = ObservedTelemetry.of(ObservationRegistry.NOOP, Propagator.NOOP, meters);
        start("", WITHOUT_DEAD_LETTERS);
        usage = new Usage(20_000, 1L << 30);

        delivery("21.5" + " ".repeat(16 << 20)).block(LIMIT);
        delivery().block(LIMIT);

        assertThat(topics()).containsExactly(OwnDeadLetters.TOPIC, OwnDeadLetters.TOPIC);
        assertThat(meters.get("inlay.pubsub.dead.letters").counter().count()).isEqualTo(2);
    }

    @Test
    void a_database_keeps_all_messages_and_reports_their_growth() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        Mono<Boolean> mail = adding(topicOf("mails", TimeSource.of(clock)), new KeepingBroker(), 1);
        usage = new Usage(10_300, 1L << 30);
        try (LogLines log = new LogLines(DeadLetters.class)) {
            mail.repeat(1_099).blockLast(LIMIT);
            clock.advanceTimeBy(Duration.ofMinutes(10));
            mail.block(LIMIT);

            assertThat(published).hasSize(1_101);
            assertThat(log.at(Level.WARN)).hasSize(2).allMatch(line -> line.contains("10300 dead letters"));
        }
    }

    @Test
    void the_warning_says_where_the_broker_has_the_message() throws IOException {
        start("", WITHOUT_DEAD_LETTERS);
        try (LogLines log = new LogLines(Delivery.class)) {
            MessagePosition.mark(delivery(), () -> "offset 17").block(LIMIT);

            assertThat(log.at(Level.WARN)).anyMatch(line -> line.contains("of topic orders in pubsub (offset 17)"));
        }
    }

    @Test
    void a_subscription_has_the_words_of_a_publication_for_raw_payloads() throws IOException {
        start("", WITHOUT_DEAD_LETTERS + "  metadata: {rawPayload: \"1\"}\n");

        delivery().block(LIMIT);

        assertThat(requests).hasSize(1);
        assertThat(published).isEmpty();
    }
}
