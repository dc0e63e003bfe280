package dev.inlay.internal.actor.typed;

import dev.inlay.internal.actor.WorkflowRelay;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.util.function.Consumer;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * The way of the events, jobs and calls of workflows that are part of the commits of actors. Thread-safe.
 *
 * @param clients the clients of the runtime by their types
 * @param context what is stored with reminders
 */
record ActorMessaging(Function<Class<?>, Object> clients, StoredContext context, TimeSource time) {

    private <T> T client(Class<T> type) {
        return type.cast(clients.apply(type));
    }

    /** @param turn gets the events with their ids, so that each is the same whenever it is sent */
    PublishClient publishClient(Consumer<PublishRequest> turn) {
        EventPreparation events = client(EventPreparation.class);
        return events.withPublisher(
                event -> events.prepare(event).doOnNext(turn).then());
    }

    /** @param turn gets the changes */
    JobClient jobClient(Consumer<PublishRequest> turn) {
        return client(JobChanges.class).client((_, change) -> TurnMessages.offer(turn, change));
    }

    /** Sends what one of these clients has given to a turn. Fails with {@link UndeliverableException} if a workflow refuses a call. */
    Mono<Void> send(PublishRequest message) {
        if (message.pubsub().equals(WorkflowRelay.DESTINATION)) {
            return Mono.defer(() -> client(WorkflowRelay.class).relay(message));
        }
        return Mono.defer(() -> client(JobChanges.class)
                .orElse(event -> client(EventPreparation.class)
                        .inTraceOf(event, () -> client(RawPublishClient.class).publish(event)))
                .apply(message));
    }
}
