package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.internal.schedule.TriggerTimes;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A job of an application.
 *
 * @param schedule when it is due again, as {@code @every 5m}; empty if it is due once
 * @param next when it is due next; null if only its scheduler knows
 * @param repeats how often it is due; null for no limit
 */
record JobView(
        String name,
        String schedule,
        @Nullable Instant next,
        @Nullable Integer repeats) {

    /** Reads a job in the form of Dapr's API. */
    static JobView read(JsonNode job, Instant now) {
        String schedule = job.path("schedule").asText();
        return new JobView(
                job.path("name").asText(),
                schedule,
                job.has("nextTime") ? Instant.parse(job.path("nextTime").asText()) : next(job, schedule, now),
                job.has("repeats") ? job.path("repeats").asInt() : null);
    }

    /** Only a cron expression tells without the time when the job was created. */
    private static @Nullable Instant next(JsonNode job, String schedule, Instant now) {
        if (job.has("dueTime") || schedule.isEmpty() || schedule.startsWith("@every")) {
            return null;
        }
        try {
            return TriggerTimes.of(schedule, null, null, null, now, ZoneId.systemDefault())
                    .first();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
