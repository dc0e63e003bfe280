package dev.inlay.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorTrigger.Kind;
import dev.inlay.actor.RawActorClient;
import dev.inlay.actor.RawActorClient.StateChange;
import dev.inlay.actor.Schedule;
import dev.inlay.actor.internal.ReservedKeys;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.state.StateValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The reminders of an active actor that its class declares with times. They exist as long as the actor has state.
 *
 * <p>The state has a key with the times of those that were created. So they are created once in the life of an actor and not with
 * each activation, and later versions of the class can add, change and remove some. The key also has the epoch of the scheduler, by
 * which reminders are created again if they were left behind in another one.
 */
final class DeclaredReminders {

    /** The key in the state of the actor. */
    static final String KEY = ReservedKeys.REMINDERS;

    /** Documents of version 1 do not name it. A reminder with the name {@code version} has a list, not a number. */
    private static final int VERSION = 1;

    /** The entry with the epoch, if there is one. An earlier release takes it for a reminder that is no longer declared. */
    private static final String EPOCH = "inlay.epoch";

    private static final TypeRef<Map<String, List<String>>> TIMES = new TypeRef<>() {};

    private final Map<String, Schedule> declared;
    private final Map<String, List<String>> times = new HashMap<>();
    private final JsonCodec codec;
    private Map<String, List<String>> created = Map.of();
    private Map<String, List<String>> next = Map.of();

    /** @param stored the value of the key; null if there is none */
    DeclaredReminders(Map<String, Schedule> declared, JsonCodec codec, byte @Nullable [] stored) {
        this.declared = declared;
        this.codec = codec;
        declared.forEach(
                (name, schedule) -> times.put(name, List.of(schedule.dueTime(), schedule.period(), schedule.ttl())));
        if (stored != null) {
            NewerFormatException.checkDocument(
                    "the actor's key '" + KEY + "'", JsonCodec.standard().decode(stored, Object.class), VERSION);
        }
        Map<String, List<String>> known = stored == null ? null : codec.decode(stored, TIMES.type());
        if (known != null) {
            created = known;
        }
        if (created.containsKey(EPOCH)) {
            times.put(EPOCH, created.get(EPOCH));
        }
    }

    /** Forgets the reminders that were left behind in another scheduler, so that {@link #update} creates them. To be called first. */
    Mono<Void> restore(ActorKey actor, RawActorClient client) {
        return client.reminderEpoch().filter(epoch -> !epoch.isEmpty()).flatMap(epoch -> {
            times.put(EPOCH, List.of(epoch));
            if (created.isEmpty() || List.of(epoch).equals(created.get(EPOCH))) {
                return Mono.empty();
            }
            return client.listReminders(actor)
                    .map(reminder -> reminder.key().name())
                    .collectList()
                    .doOnNext(present -> {
                        Map<String, List<String>> remaining = new HashMap<>(created);
                        // Without times, so that the key is still deleted if the actor has no state.
                        remaining.replaceAll((name, stored) -> present.contains(name) ? stored : List.of());
                        created = remaining;
                    })
                    .then();
        });
    }

    /**
     * Creates and deletes reminders if that is necessary.
     *
     * @param hasState whether the actor has state after the current call
     * @return the change of the key; null if there is none
     */
    @Nullable StateChange update(boolean hasState, Wakeups wakeups) {
        next = hasState ? times : Map.of();
        if (next.equals(created)) {
            return null;
        }
        next.forEach((name, wanted) -> {
            if (!name.equals(EPOCH) && !wanted.equals(created.get(name))) {
                wakeups.changeByDefault(Kind.REMINDER, name, declared.get(name));
            }
        });
        created.keySet().stream()
                .filter(name -> !name.equals(EPOCH) && !next.containsKey(name))
                .forEach(name -> wakeups.changeByDefault(Kind.REMINDER, name, null));
        return new StateChange(KEY, next.isEmpty() ? null : StateValue.json(codec.encode(next)), Map.of());
    }

    /**
     * Whether the class declares this reminder, but the actor should not have it. It can exist if the state could not be saved after
     * it was created, or if it could not be deleted.
     */
    boolean isLeftOver(String name) {
        return declared.containsKey(name) && !created.containsKey(name);
    }

    /** The last change is in the store. */
    void saved() {
        created = next;
    }
}
