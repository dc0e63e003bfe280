package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event that an application did not accept.
 *
 * @param time when it was published; null if that is not known
 * @param reason why it was not accepted; empty if that is not known
 */
record DeadLetter(String id, String type, @Nullable Instant time, String reason, String data) {

    private static final int MAX_DATA = 500;

    /** @param message what the runtime says about it */
    static DeadLetter read(JsonNode message) {
        JsonNode event = message.path("event");
        JsonNode data = event.isObject() ? event.path("data") : event;
        String text =
                data.isMissingNode() ? binary(event, message) : data.isTextual() ? data.asText() : data.toString();
        return new DeadLetter(
                event.path("id").asText(),
                event.path("type").asText(),
                time(event.path("time").asText()),
                DeadLetterMetadata.textOfReason(
                        message.path("metadata").path(DeadLetterMetadata.REASON).asText()),
                text.length() > MAX_DATA ? text.substring(0, MAX_DATA) + " …" : text);
    }

    private static @Nullable Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException notATime) {
            return null;
        }
    }

    private static String binary(JsonNode event, JsonNode message) {
        return (event.has("data_base64") ? event : message).path("data_base64").asText();
    }
}
