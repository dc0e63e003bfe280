package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The triggers of an application's jobs and reminders whose attempts are used up.
 *
 * @param latest the newest ones
 */
record FailedTriggers(long count, List<Trigger> latest) {

    static final String PATH = "/v1.0-alpha1/failed-triggers";
    static final FailedTriggers NONE = new FailedTriggers(0, List.of());

    private static final Pattern WORD = Pattern.compile("status \\d{3}\\b|'[^']*'|\"[^\"]*\"|[^\\s,]+");
    private static final Pattern VALUE = Pattern.compile("^['\"]|[\\d@]");

    /** @param actor type and id; empty for a job */
    record Trigger(
            String id,
            String name,
            String actor,
            Instant failed,
            int attempts,
            String reason,
            @Nullable Instant due,
            String arguments) {

        /** The reason without the ids, addresses and quoted values in which failures of one cause differ. */
        String cause() {
            return reason.isBlank()
                    ? "unknown"
                    : WORD.matcher(reason)
                            .replaceAll(word -> VALUE.matcher(word.group()).find()
                                            && !word.group().matches("status .*|.*Exception:")
                                    ? "…"
                                    : "$0");
        }
    }

    /** @param answer what the runtime says */
    static FailedTriggers read(JsonNode answer) {
        List<Trigger> triggers = new ArrayList<>();
        for (JsonNode trigger : answer.path("triggers")) {
            triggers.add(new Trigger(
                    trigger.path("id").asText(),
                    trigger.path("name").asText(),
                    trigger.has("actorType")
                            ? trigger.path("actorType").asText() + " "
                                    + trigger.path("actorId").asText()
                            : "",
                    Instant.parse(trigger.path("failedTime").asText()),
                    trigger.path("attempts").asInt(),
                    trigger.path("reason").asText(),
                    trigger.has("dueTime")
                            ? Instant.parse(trigger.path("dueTime").asText())
                            : null,
                    argumentsOf(trigger)));
        }
        return new FailedTriggers(answer.path("total").asLong(), triggers);
    }

    private static String argumentsOf(JsonNode trigger) {
        long bytes = trigger.path("dataBytes").asLong();
        return trigger.has("data")
                ? Excerpts.ofArguments(trigger.path("data"))
                : bytes > 0 ? bytes + " bytes, which are too large to show or no JSON" : "";
    }
}
