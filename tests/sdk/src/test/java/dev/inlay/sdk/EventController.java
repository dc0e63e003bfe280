package dev.inlay.sdk;

import io.dapr.Rule;
import io.dapr.Topic;
import io.dapr.client.domain.BulkSubscribeAppResponse;
import io.dapr.client.domain.BulkSubscribeAppResponseEntry;
import io.dapr.client.domain.BulkSubscribeAppResponseStatus;
import io.dapr.client.domain.BulkSubscribeMessage;
import io.dapr.client.domain.CloudEvent;
import io.dapr.springboot.annotations.BulkSubscribe;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Subscribes to topics with the annotations of Dapr's SDK for Spring. */
@RestController
class EventController {

    private static final String PUBSUB = "pubsub";
    private static final String REFUSED = "refused-by-${spring.application.name}";

    private final Collection<String> events = new ConcurrentLinkedQueue<>();

    /**
     * The data of an event.
     *
     * @param answer what becomes of the event: {@code DROP}, {@code RETRY}, or null if it is accepted
     */
    record Order(String text, @Nullable String answer) {}

    /** Returns what the other methods have got. */
    @PostMapping("/events")
    Collection<String> events() {
        return events;
    }

    /** The route of the input binding with this name. */
    @PostMapping("/tick")
    synchronized void tick() {
        if (!events.contains("ticked")) {
            events.add("ticked");
        }
    }

    @Topic(pubsubName = PUBSUB, name = "orders", deadLetterTopic = REFUSED)
    @PostMapping("/placed")
    Map<String, String> placed(@RequestBody CloudEvent<Order> event) {
        events.add("placed: " + event.getData().text());
        String answer = event.getData().answer();
        return Map.of("status", answer == null ? "SUCCESS" : answer);
    }

    @Topic(
            pubsubName = PUBSUB,
            name = "orders",
            deadLetterTopic = REFUSED,
            rule = @Rule(match = "event.type == 'cancelled'", priority = 1))
    @PostMapping("/cancelled")
    void cancelled(@RequestBody CloudEvent<Order> event) {
        events.add("cancelled: " + event.getData().text());
    }

    @Topic(pubsubName = PUBSUB, name = REFUSED)
    @PostMapping("/refused")
    void refused(@RequestBody CloudEvent<Order> event) {
        events.add("refused: " + event.getData().text());
    }

    @BulkSubscribe(maxAwaitDurationMs = 100)
    @Topic(pubsubName = PUBSUB, name = "notes")
    @PostMapping("/noted")
    BulkSubscribeAppResponse noted(@RequestBody BulkSubscribeMessage<CloudEvent<String>> batch) {
        return new BulkSubscribeAppResponse(batch.getEntries().stream()
                .map(entry -> {
                    events.add("noted: " + entry.getEvent().getData());
                    return new BulkSubscribeAppResponseEntry(
                            entry.getEntryId(), BulkSubscribeAppResponseStatus.SUCCESS);
                })
                .toList());
    }

    @Topic(pubsubName = PUBSUB, name = "readings", metadata = "{\"rawPayload\": \"true\"}")
    @PostMapping("/read")
    void read(@RequestBody CloudEvent<?> event) {
        events.add("read: " + new String(event.getBinaryData(), StandardCharsets.UTF_8));
    }
}
