package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Sinks;

/** Components and subscriptions change while messages are delivered. */
class PubsubReloadTests extends PubsubFixture {

    private static final String WITHOUT_DEAD_LETTERS = SUBSCRIPTION.replace("  deadLetterTopic: rejected\n", "");

    private final Sinks.Empty<Void> handled = Sinks.empty();

    private void publishAndWait() {
        delay = handled.asMono();
        publish("orders", 1, PublishOptions.DEFAULT);
        await().atMost(LIMIT).until(() -> requests.size() == 1);
    }

    @Test
    void another_route_is_used_without_a_break() throws IOException {
        start("", WITHOUT_DEAD_LETTERS);

        changeRoute(WITHOUT_DEAD_LETTERS);
        publish("orders", 1, PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).startsWith("new ");
        assertThat(steps).containsExactly("subscribed");
    }

    @Test
    void a_component_is_closed_after_its_messages_when_another_takes_its_place() throws IOException {
        start("", WITHOUT_DEAD_LETTERS);
        publishAndWait();

        Files.writeString(
                folder.resolve("pubsub.yaml"), COMPONENT.formatted("{name: protectedTopics, value: \"payments\"}"));
        await().atMost(LIMIT).until(() -> messages.currentSubscriberCount() == 0);
        assertThat(steps).containsExactly("subscribed");
        assertThat(cancelled).isFalse();

        handled.tryEmitEmpty();
        await().atMost(LIMIT).until(() -> steps.size() == 4);
        assertThat(steps)
                .startsWith("subscribed", "unsubscribed")
                .containsExactlyInAnyOrder("subscribed", "unsubscribed", "subscribed", "closed");
    }

    @Test
    void a_component_is_closed_after_its_messages_when_it_is_deleted() throws IOException {
        start("", WITHOUT_DEAD_LETTERS);
        publishAndWait();

        Files.delete(folder.resolve("pubsub.yaml"));
        await().atMost(LIMIT).until(() -> messages.currentSubscriberCount() == 0);
        assertThat(steps).containsExactly("subscribed");

        handled.tryEmitEmpty();
        await().atMost(LIMIT).until(() -> steps.contains("closed"));
        assertThat(steps).containsExactly("subscribed", "unsubscribed", "closed");
    }

    @Test
    void a_changed_subscription_begins_after_the_messages_of_the_previous_one() throws IOException {
        start("", WITHOUT_DEAD_LETTERS);
        publishAndWait();

        Files.writeString(folder.resolve("subscription.yaml"), WITHOUT_DEAD_LETTERS + "  metadata: {a: b}\n");
        await().atMost(LIMIT).until(() -> messages.currentSubscriberCount() == 0);
        assertThat(steps).containsExactly("subscribed");

        handled.tryEmitEmpty();
        await().atMost(LIMIT).until(() -> steps.size() == 3);
        assertThat(steps).containsExactly("subscribed", "unsubscribed", "subscribed");
    }

    @Test
    void an_application_that_ends_has_not_rejected_its_last_message() throws IOException {
        start("", SUBSCRIPTION);
        publishAndWait();
        CompletableFuture<Void> stopped = runtime().stopInbound().toFuture();
        status = 500;
        handled.tryEmitEmpty();
        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(topics()).containsExactly("orders");
    }
}
