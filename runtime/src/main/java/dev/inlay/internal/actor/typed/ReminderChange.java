package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Schedule;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The JSON document of a change of a reminder that waits in an {@link ActorOutbox}.
 *
 * @param schedule null to delete the reminder
 */
record ReminderChange(String name, @Nullable Schedule schedule, byte[] data) {

    /** In the place of the name of a broker. */
    static final String DESTINATION = "inlay:reminders";

    /** @throws IllegalArgumentException if a scheduler would refuse it, which would block all later changes */
    static PublishRequest toMessage(ActorKey actor, Wakeups.Change change, Instant now) {
        JobNames.check(new JobKey(JobTarget.actor(actor.type(), actor.id()), change.name()));
        Schedule schedule = change.schedule();
        if (schedule != null) {
            Instant due = Wakeups.times(Kind.REMINDER, schedule, now).first();
            // A delay counts from the call, however long the change waits.
            if (due != null && !schedule.dueTime().isEmpty()) {
                schedule = new Schedule(due.toString(), schedule.period(), schedule.ttl());
            }
        }
        byte[] json = JsonCodec.standard()
                .encode(new ReminderChange(change.name(), schedule, ReminderData.toJson(change.data())));
        String context = ReminderData.context(change.data());
        Map<String, String> metadata = context.isEmpty() ? Map.of() : Map.of(ContextText.ATTRIBUTE, context);
        return new PublishRequest(DESTINATION, "", json, "application/json", metadata, MessageHeaders.empty());
    }

    static ReminderChange of(PublishRequest message) {
        return Objects.requireNonNull(JsonCodec.standard().decode(message.data(), ReminderChange.class));
    }

    static Mono<Void> apply(PublishRequest message, RawActorClient client, ActorKey actor) {
        ReminderChange stored = of(message);
        JobData data = ReminderData.ofJson(stored.data, message.metadata().getOrDefault(ContextText.ATTRIBUTE, ""));
        return new Wakeups.Change(Kind.REMINDER, stored.name, stored.schedule, "", data).apply(client, actor);
    }
}
