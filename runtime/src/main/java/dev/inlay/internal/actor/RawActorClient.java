package dev.inlay.internal.actor;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Calls actors, and works with their state, reminders and timers, in bytes: the client of both APIs and of {@link ActorClient}.
 *
 * <p>Calls fail with {@link dev.inlay.error.InlayException}; its code is an {@link dev.inlay.error.ActorError}. State and timers
 * belong to the instance where the actor is active. Thread-safe.
 */
public interface RawActorClient {

    /**
     * Calls a method of an actor, wherever it is.
     *
     * @param request its method is the name of the actor's method
     */
    Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request);

    /** The value of a key in the state of an actor; empty if there is none. */
    Mono<StoredValue> getState(ActorKey actor, String key);

    /**
     * The value of a key, for a request of the API.
     *
     * @param origin the headers of the request, which can name the turn that it comes from
     */
    default Mono<StoredValue> getState(ActorKey actor, String key, MessageHeaders origin) {
        return getState(actor, key);
    }

    /** The values of several keys in the state of an actor, by key. Keys without a value are left out. */
    Mono<Map<String, StoredValue>> getState(ActorKey actor, List<String> keys);

    /**
     * Changes the state of an actor: all operations or none. Fails without any change if the actor has been activated elsewhere
     * in the meantime.
     */
    Mono<Void> changeState(ActorKey actor, List<StateChange> changes);

    /**
     * Changes the state of an actor, for a request of the API. Fails without any change if it comes from a turn that is over.
     *
     * @param origin the headers of the request, which can name the turn that it comes from
     */
    default Mono<Void> changeState(ActorKey actor, List<StateChange> changes, MessageHeaders origin) {
        return changeState(actor, changes);
    }

    /**
     * A change of one key.
     *
     * @param value the new value; null to delete the key
     * @param etag the ETag that the current value must have; null for any
     * @param metadata the metadata of the request
     */
    record StateChange(
            String key,
            @Nullable StateValue value,
            @Nullable String etag,
            Map<String, String> metadata) {

        /** A change whatever the current value is. */
        public StateChange(String key, @Nullable StateValue value, Map<String, String> metadata) {
            this(key, value, null, metadata);
        }
    }

    /**
     * Creates a reminder.
     *
     * @param reminder its target is the actor
     * @param overwrite whether to replace a reminder with the same name; otherwise the call fails if there is one
     */
    Mono<Void> createReminder(JobSpec reminder, boolean overwrite);

    /** A reminder of an actor; fails if there is none. */
    Mono<JobSpec> getReminder(ActorKey actor, String name);

    /** See {@link dev.inlay.internal.schedule.JobScheduler#epoch}. */
    default Mono<String> reminderEpoch() {
        return Mono.empty();
    }

    /** The reminders of an actor, or with an empty id, of all actors of its type. */
    Flux<JobSpec> listReminders(ActorKey actor);

    /** Deletes a reminder. Succeeds if there is none. */
    Mono<Void> deleteReminder(ActorKey actor, String name);

    /** Deletes all reminders of an actor, or with an empty id, of all actors of its type. */
    Mono<Void> deleteReminders(ActorKey actor);

    /** Creates a timer, or replaces the one with the same name. It ends with the activation of the actor. */
    Mono<Void> createTimer(ActorKey actor, ActorTimer timer);

    /** Deletes a timer. Succeeds if there is none. */
    Mono<Void> deleteTimer(ActorKey actor, String name);

    /** The timers of an actor that is active here. */
    Mono<List<ActorTimer>> listTimers(ActorKey actor);

    /** The turns in this instance that are stuck, the oldest first. */
    default List<StuckTurn> stuckTurns() {
        return List.of();
    }

    /** The state of this instance's actor runtime, for the metadata APIs. */
    ActorRuntimeStatus status();

    /** The instances in the placement table, with the actor types that each hosts. Empty if there is no table. */
    default Map<ActorLocation, Set<String>> members() {
        return Map.of();
    }
}
