package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.ReminderSchedule;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.FailurePolicy;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses the bodies of requests for reminders and timers: {@code {data, dueTime, period, ttl, callback, overwrite, failurePolicy}}. */
final class ActorRequests {

    private String dueTime = "";
    private String period = "";
    private String ttl = "";
    private String callback = "";
    private JobData data = JobData.NONE;
    private boolean overwrite = true;
    private @Nullable FailurePolicy failurePolicy;

    private ActorRequests() {}

    /** A reminder, and whether it may replace another one. */
    record Reminder(JobSpec job, boolean overwrite) {}

    static Reminder reminder(byte[] body, ActorKey actor, String name) {
        ActorRequests read = read(body);
        ReminderSchedule schedule;
        try {
            schedule = ReminderSchedule.ofPeriod(read.period);
        } catch (IllegalArgumentException e) {
            throw InlayException.of(ActorError.REMINDER_CREATE, ErrorMessages.of(e));
        }
        JobSpec job = new JobSpec(
                new JobKey(JobTarget.actor(actor.type(), actor.id()), name),
                schedule.schedule(),
                nullIfEmpty(read.dueTime),
                nullIfEmpty(read.ttl),
                schedule.repeats(),
                read.data,
                read.failurePolicy);
        return new Reminder(job, read.overwrite);
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    static ActorTimer timer(byte[] body, String name) {
        ActorRequests read = read(body);
        return new ActorTimer(name, read.dueTime, read.period, read.ttl, read.callback, read.data);
    }

    private static ActorRequests read(byte[] body) {
        return RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
            ActorRequests request = new ActorRequests();
            if (RequestBodies.enter(json, "the body", JsonToken.START_OBJECT)) {
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    String field = json.currentName();
                    json.nextToken();
                    request.readField(field, body, json);
                }
            }
            return request;
        });
    }

    private void readField(String field, byte[] body, JsonParser json) throws IOException {
        switch (field.toLowerCase(Locale.ROOT)) {
            case "duetime" -> dueTime = text(json, field);
            case "period" -> period = text(json, field);
            case "ttl" -> ttl = text(json, field);
            case "callback" -> callback = text(json, field);
            case "data" -> data = ReminderData.ofJson(StateItem.readValue(body, json));
            case "overwrite" -> overwrite = json.currentToken() != JsonToken.VALUE_FALSE;
            case "failurepolicy" -> failurePolicy = JobDocuments.policy(StateItem.readValue(body, json));
            default -> json.skipChildren();
        }
    }

    private static String text(JsonParser json, String field) throws IOException {
        String text = RequestBodies.string(json, field);
        return text == null ? "" : text;
    }
}
