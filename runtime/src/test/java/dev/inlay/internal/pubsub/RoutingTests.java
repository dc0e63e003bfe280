package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.metadata.MetadataClient;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoutingTests extends PubsubFixture {

    @Test
    void an_invalid_subscription_is_reported_and_the_others_get_their_events() throws IOException {
        responses.put("dapr/subscribe", """
                [{"pubsubname":"pubsub","topic":"bad","routes":{"rules":[{"match":"1 +","path":"/a"}],"default":"/b"}},
                 {"pubsubname":"pubsub","topic":"orders","routes":{"rules":[{"match":"event.data.rush","path":"/rush"}]}}]
                """);
        start("", "");

        publish("orders", Map.of("rush", true), PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).startsWith("rush ");
        assertThat(runtime().client(RawPublishClient.class).subscriptions())
                .extracting(Subscription::topic)
                .containsExactly("orders");
        MetadataClient metadata = runtime().api(() -> {}).metadata();
        assertThat(metadata.get().extended().get("subscriptionErrors")).contains("'1 +'", "topic 'bad'");
    }

    @Test
    void an_event_for_which_a_rule_of_a_manifest_fails_is_a_dead_letter_as_in_dapr() throws IOException {
        start("", SUBSCRIPTION.replace("event.type == \"cancelled\"", "event.data.rush"));

        publish("orders", Map.of("number", 1), PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> topics().contains("rejected"));
        assertThat(requests).isEmpty();
    }

    @Test
    void an_event_for_which_a_rule_fails_takes_the_next_route_if_it_cannot_be_kept() throws IOException {
        start(
                "",
                SUBSCRIPTION
                        .replace("event.type == \"cancelled\"", "event.data.rush")
                        .replace("deadLetterTopic: rejected", ""));

        publish("orders", Map.of("number", 1), PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).startsWith("placed ");
    }

    @Test
    void an_event_that_no_route_takes_after_a_rule_has_failed_is_not_delivered_again() throws IOException {
        hasStore = true;
        responses.put("dapr/subscribe", """
                [{"pubsubname":"pubsub","topic":"orders","routes":{"rules":[{"match":"event.data.rush","path":"/rush"}]}}]
                """);
        start("", "");

        runtime().client(TopicRegistry.class).direct().blocking().publish("pubsub", "orders", Map.of("number", 1));

        assertThat(requests).isEmpty();
    }

    @Test
    void an_event_for_which_the_rule_of_a_method_fails_goes_to_the_method_without_one() throws IOException {
        start("", "");
        TopicRegistry registry = runtime().client(TopicRegistry.class);
        List<Subscription.Route> routes = List.of(
                new Subscription.Route("event.data.rush == true", "/rush"), new Subscription.Route("", "/rest"));
        registry.register(
                new Subscription("pubsub", "orders", routes, "", Map.of(), null, Subscription.Type.PROGRAMMATIC),
                Map.of());

        registry.direct().blocking().publish("pubsub", "orders", Map.of("number", 1));
        registry.direct().blocking().publish("pubsub", "orders", "no object");

        assertThat(requests).hasSize(2).allMatch(request -> request.startsWith("rest "));
    }
}
