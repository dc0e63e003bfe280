package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The triggers of an application's jobs and reminders whose attempts are used up.
 *
 * @param isComplete false if the runtime has stopped counting
 * @param methods their numbers by method; empty if the runtime does not tell
 * @param latest the newest ones
 */
record FailedTriggerList(long count, boolean isComplete, Map<String, Long> methods, List<Trigger> latest) {

    static final String PATH = "/v1.0-alpha1/failed-triggers";
    static final FailedTriggerList NONE = new FailedTriggerList(0, true, Map.of(), List.of());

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

    /** The route for failed triggers counts all of them, so a search replaces it if there are too many to count. */
    static Mono<FailedTriggerList> read(TaskApi api, int limit) {
        return api.count("failed")
                .defaultIfEmpty(TaskApi.Count.NONE)
                .flatMap(count -> count.isComplete()
                        ? api.runtime()
                                .apply(PATH + "?limit=" + limit)
                                .map(answer -> new FailedTriggerList(
                                        answer.path("total").asLong(), true, count.methods(), triggersIn(answer)))
                        : api.search("failed", "", "", limit)
                                .map(found -> new FailedTriggerList(
                                        count.total(),
                                        false,
                                        count.methods(),
                                        found.tasks().stream()
                                                .map(ListedTask::toTrigger)
                                                .toList())));
    }

    /** How many are older than {@link #latest}. */
    long unlisted() {
        return Math.max(0, count - latest.size());
    }

    Optional<Trigger> find(String id) {
        return latest.stream().filter(trigger -> trigger.id().equals(id)).findFirst();
    }

    private static List<Trigger> triggersIn(JsonNode answer) {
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
        return triggers;
    }

    private static String argumentsOf(JsonNode trigger) {
        long bytes = trigger.path("dataBytes").asLong();
        return trigger.has("data")
                ? Excerpts.ofArguments(trigger.path("data"))
                : bytes > 0 ? bytes + " bytes, which are too large to show or no JSON" : "";
    }
}
