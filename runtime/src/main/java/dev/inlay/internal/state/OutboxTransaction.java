package dev.inlay.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A transaction with an event for each value that it writes.
 *
 * @param operations what is written: the caller's operations, and the {@linkplain OutboxMarkers keys} of the events
 * @param events the events for the internal topic by their keys
 */
record OutboxTransaction(List<StoreOperation> operations, Map<String, PublishRequest> events) {

    /** An operation with this metadata is not written: its value is what the event for the same key contains. */
    private static final String PROJECTION = "outbox.projection";

    private static final String CONTENT_TYPE = "contentType";
    private static final String JSON = "application/json";

    static OutboxTransaction of(List<StoreOperation> requested, StateOutboxSettings outbox, StateStore store) {
        Map<String, StoreSet> projections = new HashMap<>();
        List<StoreOperation> operations = new ArrayList<>();
        for (StoreOperation operation : requested) {
            if (operation instanceof StoreSet set && isProjection(set)) {
                projections.put(set.key(), set);
            } else {
                operations.add(operation);
            }
        }
        Map<String, PublishRequest> events = new LinkedHashMap<>();
        for (StoreOperation operation : operations) {
            if (operation instanceof StoreSet set) {
                String id = store.colocatedKey(OutboxMarkers.newKey(), set.key());
                StoreSet content = projections.getOrDefault(set.key(), set);
                events.put(id, event(id, content, set.metadata(), outbox));
            }
        }
        events.keySet().forEach(id -> operations.add(OutboxMarkers.committed(id)));
        return new OutboxTransaction(operations, events);
    }

    private static boolean isProjection(StoreSet set) {
        return BooleanText.ofMetadata(PROJECTION, set.metadata().getOrDefault(PROJECTION, ""));
    }

    /**
     * An event for the internal topic. As in Dapr, JSON text is published without quotes, and the metadata of the operation
     * become attributes.
     */
    private static PublishRequest event(
            String id, StoreSet content, Map<String, String> metadata, StateOutboxSettings outbox) {
        byte[] data = content.value().bytes();
        String contentType = content.metadata().getOrDefault(CONTENT_TYPE, "");
        if (content.value().json() && !contentType.equalsIgnoreCase(JSON)) {
            if (data[0] == '"') {
                data = String.valueOf(JsonCodec.standard().<String>decode(data, String.class))
                        .getBytes(StandardCharsets.UTF_8);
            } else if (contentType.isEmpty() && (data[0] == '{' || data[0] == '[')) {
                contentType = JSON;
            }
        }
        Map<String, String> attributes = new HashMap<>(metadata);
        attributes.remove("data");
        attributes.put("id", id);
        return new PublishRequest(
                outbox.internalPubsub(),
                outbox.internalTopic(),
                data,
                contentType,
                Map.of(),
                MessageHeaders.empty(),
                attributes);
    }
}
