package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** A person who looks at a dead letter sees why it is there. */
class DeadLetterReasonTests extends PubsubFixture {

    private static final Subscription ORDERS = new Subscription(
            "pubsub",
            "orders",
            List.of(new Subscription.Route("event.type != \"gift\"", "here")),
            "rejected",
            Map.of(),
            Subscription.Type.PROGRAMMATIC);

    /** Accepts no numbers. */
    private static final class Handler implements EventHandler {

        @Override
        public Type dataType() {
            return Integer.class;
        }

        @Override
        public Mono<Void> handle(List<Received> events) {
            return Mono.error(new DropEventException("sold out"));
        }
    }

    @BeforeEach
    void subscribe() throws IOException {
        start("", "");
        runtime().client(TopicRegistry.class).register(ORDERS, Map.of("here", new Handler()));
    }

    private String reason(Object event, PublishOptions options) {
        runtime()
                .client(TopicRegistry.class)
                .direct()
                .publish("pubsub", "orders", event, options)
                .block(LIMIT);
        assertThat(topics()).containsExactly("rejected");
        return published.get(0).metadata().getOrDefault(Subscription.DEAD_LETTER_REASON, "");
    }

    @Test
    void an_event_that_was_dropped_has_the_text_of_the_exception() {
        assertThat(reason(1, PublishOptions.DEFAULT)).isEqualTo("sold out");
    }

    @Test
    void an_event_whose_data_have_another_type_says_so() {
        assertThat(reason("tea", PublishOptions.DEFAULT)).contains("tea", "Integer");
    }

    @Test
    void a_reason_in_any_language_fits_into_a_header() {
        String reason = DeadLetterMetadata.reason("für\r\n$1 東京 " + "😀".repeat(300));

        assertThat(reason).matches("[ -~]{280,300}");
        assertThat(DeadLetterMetadata.textOfReason(reason)).matches("für \\$1 東京 (😀)+");
    }

    @Test
    void an_event_that_no_route_matches_says_so() {
        assertThat(reason(1, PublishOptions.DEFAULT.withMetadata("cloudevent.type", "gift")))
                .isEqualTo("no route of the subscription matches");
    }

    @Test
    void an_event_that_has_expired_says_so() {
        assertThat(reason(1, PublishOptions.DEFAULT.withTimeToLive(Duration.ofSeconds(-5))))
                .isEqualTo("it has expired");
    }

    @Test
    void a_message_without_event_says_so() {
        assertThat(reason("tea", PublishOptions.DEFAULT.withoutCloudEvent()))
                .contains("not a JSON object", "rawPayload=true");
    }
}
