package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublisherTests extends PubsubFixture {

    @Test
    void a_listed_dead_letter_that_is_published_with_its_metadata_is_delivered() throws IOException {
        start("", SUBSCRIPTION);
        await().atMost(LIMIT).until(() -> steps.contains("subscribed"));

        publish("orders", 7, PublishOptions.DEFAULT.withMetadata("deadLetterRequeued", "1"));

        await().atMost(LIMIT).until(() -> requests.size() == 1);
    }

    @Test
    void an_event_that_is_published_with_the_metadata_of_a_dead_letter_is_no_dead_letter() throws IOException {
        start("", "");
        Map<String, String> metadata = new HashMap<>(Map.of("ttlInSeconds", "60"));
        DeadLetterMetadata.NAMES.forEach(name -> metadata.put(name, "copied"));

        publish("orders", 7, new PublishOptions("", metadata, false));

        assertThat(published.get(0).metadata()).containsOnlyKeys("ttlInSeconds");
    }

    @Test
    void base64_can_have_line_breaks_as_with_dapr() throws IOException {
        start("", "");

        publish(
                "orders",
                "{\"data_base64\":\"dGVh\\r\\ncG90\\n\"}".getBytes(UTF_8),
                PublishOptions.DEFAULT.withContentType(EventEnvelope.CONTENT_TYPE));

        assertThat(EventEnvelope.received(published.get(0), "pubsub", false).data())
                .asString(UTF_8)
                .isEqualTo("teapot");
    }
}
