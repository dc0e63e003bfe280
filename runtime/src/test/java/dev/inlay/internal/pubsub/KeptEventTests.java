package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** A broker without a place for dead letters, such as MQTT, and an application behind a sidecar. */
class KeptEventTests extends PubsubFixture {

    private static final String ORDER = "{\"id\":\"1\",\"data\":7}";

    private volatile MessageBroker.MessageHandler handler;

    @Override
    public MessageBroker create(ComponentContext context) {
        return new MessageBroker() {
            @Override
            public Mono<Void> publish(BrokerMessage message) {
                return Mono.empty();
            }

            @Override
            public Mono<Void> subscribe(SubscribeRequest request, MessageHandler subscriber) {
                handler = subscriber;
                return request.stop();
            }
        };
    }

    private void subscribe(String metadata) throws IOException {
        start(metadata, SUBSCRIPTION.replace("deadLetterTopic: rejected", ""));
        await().atMost(LIMIT).until(() -> handler != null);
    }

    private void deliver(String data, Map<String, String> metadata) {
        handler.handle(new BrokerMessage("orders", data.getBytes(UTF_8), metadata))
                .block(LIMIT);
    }

    private FailedTriggers.Page failed() {
        return runtime().client(FailedTriggers.class).list(10).block(LIMIT);
    }

    @Test
    void an_event_for_a_missing_route_is_a_failed_trigger_whose_retry_delivers_it() throws IOException {
        hasStore = true;
        status = 404;
        subscribe("");

        deliver(ORDER, Map.of());
        await().atMost(LIMIT).until(() -> failed().total() == 1);
        assertThat(failed().triggers().getFirst().reason()).contains("topic orders in pubsub", "status 404");
        assertThat(requests).hasSize(1);

        status = 200;
        runtime().client(FailedTriggers.class).retry(null).block(LIMIT);

        await().atMost(LIMIT).until(() -> requests.size() == 2);
        assertThat(requests.getLast()).isEqualTo(requests.getFirst());
        assertThat(failed().total()).isZero();
    }

    @Test
    void a_message_that_nothing_can_keep_is_not_acknowledged() throws IOException {
        subscribe("");

        assertThatThrownBy(() -> deliver("no event", Map.of())).isInstanceOf(HandBackException.class);
    }

    @Test
    void a_replay_reaches_only_the_application_or_the_group_that_has_failed() throws IOException {
        subscribe("{name: consumerID, value: workers}");

        deliver(ORDER, Map.of(DeadLetterMetadata.REPLAY_FOR, DeadLetterMetadata.subscriber("billing", "billing")));
        assertThat(requests).isEmpty();

        deliver(ORDER, Map.of(DeadLetterMetadata.REPLAY_FOR, DeadLetterMetadata.subscriber("app", "former")));
        deliver(ORDER, Map.of(DeadLetterMetadata.REPLAY_FOR, DeadLetterMetadata.subscriber("billing", "workers")));
        assertThat(requests).hasSize(2);
    }
}
