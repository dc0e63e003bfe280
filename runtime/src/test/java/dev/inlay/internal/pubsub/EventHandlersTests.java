package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import dev.inlay.codec.JsonCodec;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.EventHandler.Received;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class EventHandlersTests {

    private static final String TOMBSTONE = "null";
    private static final String EVENT = "{\"data\":1}";
    private static final Consumer<Received> NEEDS_DATA =
            received -> Objects.requireNonNull(received.event().data());

    /** @return the statuses by message */
    private static Map<String, DeliveryStatus> deliver(
            Consumer<Received> method, Map<String, String> metadata, String... messages) {
        EventHandler handler = new EventHandler() {
            @Override
            public Type dataType() {
                return Integer.class;
            }

            @Override
            public Mono<Void> handle(List<Received> events) {
                return Mono.fromRunnable(() -> events.forEach(method));
            }
        };
        EventHandlers handlers = new EventHandlers(JsonCodec.standard());
        handlers.add(
                new Subscription("pubsub", "orders", List.of(), "", Map.of(), Subscription.Type.PROGRAMMATIC),
                Map.of("method", handler));
        Map<String, ReceivedEvent> events = new LinkedHashMap<>();
        for (String data : messages) {
            BrokerMessage message = new BrokerMessage("orders", data.getBytes(UTF_8), metadata);
            EventEnvelope event = EventEnvelope.received(message, "pubsub", false);
            events.put(data, new ReceivedEvent("pubsub", message, event, false, "method"));
        }
        return Objects.requireNonNull(
                handlers.deliver("method", events, MessageHeaders.empty()).block(Duration.ofSeconds(20)));
    }

    @Test
    void a_tombstone_is_not_retried_at_a_method_that_needs_data() {
        assertThat(deliver(NEEDS_DATA, Map.of(), TOMBSTONE))
                .hasEntrySatisfying(
                        TOMBSTONE, status -> assertThat(status.rejection()).contains("no data"));
    }

    @Test
    void the_rest_of_its_batch_is_retried() {
        assertThat(deliver(NEEDS_DATA, Map.of(), TOMBSTONE, EVENT)).containsOnlyKeys(TOMBSTONE);
    }

    @Test
    void a_method_that_expects_tombstones_gets_them_until_it_succeeds() {
        assertThat(deliver(received -> {}, Map.of(), TOMBSTONE)).containsEntry(TOMBSTONE, DeliveryStatus.SUCCESS);
        Consumer<Received> unavailable = received -> {
            throw new IllegalStateException("the database is down");
        };
        assertThatIllegalStateException().isThrownBy(() -> deliver(unavailable, Map.of(), TOMBSTONE));
    }

    @Test
    void an_event_with_data_is_retried_after_any_exception() {
        Consumer<Received> faulty = received -> {
            throw new NullPointerException();
        };
        assertThatNullPointerException().isThrownBy(() -> deliver(faulty, Map.of(), EVENT));
    }

    @Test
    void a_method_gets_the_metadata_that_only_a_web_server_would_act_on() {
        List<MessageHeaders> headers = new ArrayList<>();

        deliver(
                received -> headers.add(received.headers()),
                Map.of("content-encoding", "gzip", "host", "till-7", "dapr-caller-app-id", "bank"),
                EVENT);

        assertThat(headers.get(0).first("content-encoding")).isEqualTo("gzip");
        assertThat(headers.get(0).first("host")).isEqualTo("till-7");
        assertThat(headers.get(0).contains("dapr-caller-app-id")).isFalse();
    }

    @Test
    void events_that_are_published_with_the_headers_of_another_do_not_get_its_id() {
        List<Received> events = new ArrayList<>();

        deliver(events::add, Map.of(BrokerMessage.ID, "7"), TOMBSTONE);

        assertThat(events.get(0).event().id()).isEqualTo("7");
        assertThat(events.get(0).headers().contains(BrokerMessage.ID)).isFalse();
    }
}
