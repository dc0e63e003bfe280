package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Subscriptions with {@code bulkSubscribe}. */
class BatchDeliveryTests extends PubsubFixture {

    private static final Pattern ENTRY =
            Pattern.compile("\"entryId\":\"([^\"]+)\",\"event\":\\{.*?\"data\":\"(\\w+)\"");
    private static final String RETRIES = """
            apiVersion: dapr.io/v1alpha1
            kind: Resiliency
            metadata: {name: resiliency}
            spec:
              policies:
                retries:
                  once: {policy: constant, duration: 10ms, maxRetries: 1}
              targets:
                components:
                  pubsub: {inbound: {retry: once}}
            """;

    private static String subscription(int maxEvents, int maxWaitMillis) {
        return SUBSCRIPTION
                + "  bulkSubscribe: {enabled: true, maxMessagesCount: %d, maxAwaitDurationMs: %d}\n"
                        .formatted(maxEvents, maxWaitMillis);
    }

    /** The application responds with the data of each event as its status. */
    @Override
    String respond(String path, String request) {
        return ENTRY.matcher(request)
                .results()
                .map(entry -> "{\"entryId\":\"%s\",\"status\":\"%s\"}".formatted(entry.group(1), entry.group(2)))
                .collect(Collectors.joining(",", "{\"statuses\":[", "]}"));
    }

    private void publish(String... events) {
        for (String event : events) {
            publish("orders", event, PublishOptions.DEFAULT);
        }
    }

    private static long entries(String request) {
        Matcher entry = ENTRY.matcher(request);
        return entry.results().count();
    }

    @Test
    void several_events_are_delivered_with_one_call_and_have_their_own_results() throws IOException {
        start("", subscription(3, 60_000));

        publish("SUCCESS", "DROP", "RETRY");

        await().atMost(LIMIT).until(() -> topics().size() == 5);
        assertThat(requests).hasSize(1);
        assertThat(requests.get(0))
                .startsWith("placed {")
                .contains("\"type\":\"com.dapr.event.sent.bulk\"", "\"topic\":\"orders\"", "\"pubsubname\":\"pubsub\"")
                .contains("\"metadata\":{\"pubsubName\":\"pubsub\"}")
                .contains("\"contentType\":\"application/cloudevents+json\"");
        assertThat(entries(requests.get(0))).isEqualTo(3);
        assertThat(published.subList(3, 5))
                .allMatch(message -> message.topic().equals("rejected"))
                .extracting(message -> new String(message.data(), StandardCharsets.UTF_8))
                .anyMatch(event -> event.contains("DROP"))
                .anyMatch(event -> event.contains("RETRY"));
    }

    @Test
    void only_events_without_result_are_sent_again() throws IOException {
        Files.writeString(folder.resolve("resiliency.yaml"), RETRIES);
        start("", subscription(3, 60_000));

        publish("SUCCESS", "unknown", "DROP");

        await().atMost(LIMIT).until(() -> requests.size() == 2);
        assertThat(requests.get(1)).contains("unknown").doesNotContain("SUCCESS", "DROP");
    }

    @Test
    void an_event_does_not_wait_longer_than_the_limit() throws IOException {
        start("", subscription(100, 50));
        publish("SUCCESS");
        await().atMost(LIMIT).until(() -> requests.size() == 1);
    }

    @Test
    void a_stop_delivers_the_events_that_wait_for_others() throws IOException {
        start("", subscription(100, 3_600_000));
        publish("SUCCESS", "SUCCESS");
        CompletableFuture<Void> stopped = runtime().stopInbound().toFuture();
        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(requests).hasSize(1);
        assertThat(entries(requests.get(0))).isEqualTo(2);
    }

    @Test
    void events_with_other_routes_are_delivered_apart() throws IOException {
        start("", subscription(2, 60_000));
        publish("orders", "SUCCESS", PublishOptions.DEFAULT.withMetadata("cloudevent.type", "cancelled"));
        publish("SUCCESS");
        await().atMost(LIMIT).until(() -> requests.size() == 2);
        assertThat(requests.get(0)).startsWith("cancelled ");
        assertThat(requests.get(1)).startsWith("placed ");
    }

    @Test
    void events_stay_in_order_when_their_route_changes() throws IOException {
        String subscription = subscription(2, 3_600_000);
        start("", subscription);
        publish("SUCCESS");
        changeRoute(subscription);

        publish("DROP");

        await().atMost(LIMIT).until(() -> requests.size() == 2);
        assertThat(requests.get(0)).startsWith("placed ").contains("SUCCESS");
        assertThat(requests.get(1)).startsWith("new ").contains("DROP");
    }

    @Test
    void bytes_without_event_are_delivered_as_base64() throws IOException {
        start("", subscription(1, 60_000) + "  metadata: {rawPayload: \"true\"}\n");
        publish("orders", "hello".getBytes(StandardCharsets.UTF_8), PublishOptions.DEFAULT.withoutCloudEvent());
        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).contains("\"event\":\"aGVsbG8=\"", "\"contentType\":\"application/octet-stream\"");
    }
}
