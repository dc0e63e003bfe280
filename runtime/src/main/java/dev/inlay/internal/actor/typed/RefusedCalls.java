package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import reactor.core.publisher.Mono;

/**
 * Keeps the calls of workflows that an actor has committed and the workflow has refused. In the outbox, such a call would block all later ones.
 * It becomes a reminder with one attempt, and so a failed trigger, which an operator can retry or discard.
 */
final class RefusedCalls {

    private static final String PREFIX = "inlay-refused-";

    private RefusedCalls() {}

    /** A repetition replaces the reminder. */
    static Mono<Void> keep(PublishRequest call, RawActorClient client, ActorKey actor) {
        byte[] document = OutboxDocument.encode(List.of(call));
        JobKey key = new JobKey(JobTarget.actor(actor.type(), actor.id()), PREFIX + UUID.nameUUIDFromBytes(document));
        JobSpec once = new JobSpec(
                key,
                null,
                "0s",
                null,
                null,
                ReminderData.ofJson(document),
                new FailurePolicy.Constant(Duration.ZERO, 0));
        return client.createReminder(once, true);
    }

    static boolean isReminder(ActorTrigger trigger) {
        return trigger.kind() == ActorTrigger.Kind.REMINDER && trigger.name().startsWith(PREFIX);
    }

    /** Fails with the workflow's reason if the workflow still refuses the call. */
    static Mono<Void> send(ActorTrigger reminder, ActorMessaging messaging) {
        return Mono.defer(() -> messaging.send(
                OutboxDocument.decode(ReminderData.toJson(reminder.data())).getFirst()));
    }
}
