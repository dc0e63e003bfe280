package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The state of an active actor, and the changes that its current turn makes.
 *
 * <p>A turn is a call that may change something, with all calls of the same actor that are part of it. Invariants: a turn begins and
 * ends with its outermost call, whose end returns the changes of all. If an inner call fails, only its own changes are undone; if it
 * has made them in place, the turn fails. If an inner call outlives the outermost one, its end returns what it has changed since.
 */
final class ActorMemory implements HeldValue.TurnState {

    private final ActorKey key;
    private final ActorClass type;
    private final JsonCodec codec;
    private final List<HeldValue> values;
    private final Wakeups wakeups;
    private final @Nullable DeclaredReminders reminders;
    private volatile @Nullable Call outermost;
    private boolean isSaving;

    /** The key of a value that has the change of a failed inner call of this turn. */
    private @Nullable String spoiled;

    /** @param stored the values of {@link #keys} that exist */
    ActorMemory(
            ActorKey key,
            ActorClass type,
            JsonCodec codec,
            Map<String, StoredValue> stored,
            ActorMessaging messaging,
            ActorContracts contracts) {
        this.key = key;
        this.type = type;
        this.codec = codec;
        this.wakeups = new Wakeups(key, type, codec, this, messaging);
        this.values = type.constructor().values().stream()
                .map(definition -> new HeldValue(
                        definition, codec, this, bytes(stored, definition.key()), contracts.reader(definition)))
                .toList();
        this.reminders = type.reminders().schedules().isEmpty()
                ? null
                : new DeclaredReminders(
                        type.reminders(), codec, messaging.time(), bytes(stored, RemindersDocument.KEY));
    }

    /** Null if the key has no value. */
    static byte @Nullable [] bytes(Map<String, StoredValue> stored, String key) {
        StoredValue value = stored.get(key);
        return value == null || value.value().bytes().length == 0
                ? null
                : value.value().bytes();
    }

    /** The keys that actors of a class read when they are activated. */
    static List<String> keys(ActorClass type) {
        List<String> keys = new ArrayList<>();
        type.constructor().values().forEach(value -> keys.add(value.key()));
        if (!type.reminders().schedules().isEmpty()) {
            keys.add(RemindersDocument.KEY);
        }
        return keys;
    }

    /**
     * A call that may change something, with what it restores if it fails. The outermost call has no values, because it restores
     * what is in the store.
     */
    static final class Call {
        private final @Nullable List<HeldValue.Snapshot> values;
        private final Wakeups.@Nullable Snapshot wakeups;

        private Call(@Nullable List<HeldValue.Snapshot> values, Wakeups.@Nullable Snapshot wakeups) {
            this.values = values;
            this.wakeups = wakeups;
        }

        boolean isOutermost() {
            return values == null;
        }
    }

    /** What is to be saved at the end of a turn. */
    record Changes(List<StateChange> state, Wakeups.Changes wakeups) {

        private static final Changes NONE = new Changes(List.of(), Wakeups.Changes.NONE);

        boolean isEmpty() {
            return state.isEmpty() && wakeups.isEmpty();
        }
    }

    /** The values in the order of {@link ActorConstructor#values()}. */
    List<HeldValue> values() {
        return values;
    }

    ActorContext context() {
        return wakeups;
    }

    /** Adds an event or a change of a job to the current turn. */
    void addMessage(PublishRequest message) {
        wakeups.add(message);
    }

    /** See {@link DeclaredReminders#restore}. */
    Mono<Void> restoreDeclaredReminders(RawActorClient client, @Nullable String due) {
        return reminders == null ? Mono.empty() : reminders.restore(key, client, due);
    }

    /** Creates the timers of a new activation. */
    void createDeclaredTimers() {
        type.timers().schedules().forEach((name, schedule) -> wakeups.changeByDefault(Kind.TIMER, name, schedule));
    }

    /** Begins a call that may change something. */
    synchronized Call begin() {
        if (outermost != null) {
            return new Call(values.stream().map(HeldValue::current).toList(), wakeups.current());
        }
        Call call = new Call(null, null);
        outermost = call;
        return call;
    }

    /** The converted result of a call, and the changes that are now to be saved, and then confirmed by {@link #saved}. */
    record Finished<T>(T result, Changes changes) {}

    /**
     * Ends a call that has succeeded. The result is converted under the lock: an inner call must not change a value and end between
     * the conversion and the save, which uses the same JSON.
     *
     * @param result converts the result with this codec; if that fails, the call has not ended
     */
    synchronized <T> Finished<T> end(Call call, JsonCodec results, Function<JsonCodec, T> result) {
        SharedEncoding shared = new SharedEncoding(codec, results, values);
        return new Finished<>(result.apply(shared), changes(call, shared));
    }

    /** Whether the current turn can have anything to save. */
    synchronized boolean mayHaveChanges() {
        return !values.isEmpty() || reminders != null || wakeups.hasChanges() || wakeups.hasMessages();
    }

    /** The changes of the turn so far, which count as saved from now on. The turn goes on. */
    synchronized Changes takeChanges() {
        checkChangeable();
        Call turn = Objects.requireNonNull(outermost);
        Changes taken = changes(turn, codec);
        outermost = turn;
        saved();
        return taken;
    }

    private Changes changes(Call call, JsonCodec writer) {
        if (outermost != null && outermost != call) {
            return Changes.NONE;
        } else if (spoiled != null) {
            throw new IllegalStateException("nothing is saved, because an inner call of the actor " + key
                    + " has changed the value '" + spoiled + "' in place and has then failed"
                    + " (cure: give ActorState.set a changed copy, or change the value after all that can fail)");
        }
        List<StateChange> changes = new ArrayList<>(2);
        boolean hasState = values.isEmpty();
        for (HeldValue value : values) {
            hasState |= value.isPresent();
            add(value.change(writer), changes);
        }
        if (reminders != null) {
            add(reminders.update(hasState, wakeups), changes);
        }
        outermost = null;
        Changes all = new Changes(changes, wakeups.take());
        isSaving = true;
        if (all.isEmpty()) {
            saved();
        }
        return all;
    }

    /** See {@link DeclaredReminders#isLeftOver}. */
    synchronized boolean isLeftOver(String reminder) {
        return reminders != null && reminders.isLeftOver(reminder);
    }

    /** See {@link DeclaredReminders#takeSuperseded}. */
    synchronized boolean takeSuperseded(String reminder) {
        return reminders != null && reminders.takeSuperseded(reminder);
    }

    /** See {@link DeclaredReminders#called}. */
    synchronized void reminderCalled(@Nullable String reminder) {
        if (reminders != null) {
            reminders.called(reminder);
        }
    }

    /** See {@link DeclaredReminders#replace}. */
    synchronized void replaceReminders(RemindersDocument written) {
        if (reminders != null) {
            reminders.replace(written);
        }
    }

    private static void add(@Nullable StateChange change, List<StateChange> changes) {
        if (change != null) {
            changes.add(change);
        }
    }

    /** The changes of the last {@link #end} are in the store. */
    synchronized void saved() {
        isSaving = false;
        values.forEach(HeldValue::saved);
        if (reminders != null) {
            reminders.saved();
        }
    }

    /**
     * Ends a call that has failed, and undoes its changes.
     *
     * @return false if the fields of the actor's object may still have them
     */
    synchronized boolean discard(Call call) {
        List<HeldValue.Snapshot> earlier = call.values;
        if (earlier != null && outermost != null) {
            int i = 0;
            for (HeldValue value : values) {
                if (!value.restore(earlier.get(i++))) {
                    spoiled = value.key();
                }
            }
            wakeups.restore(call.wakeups);
            return true;
        }
        boolean isUndone = true;
        for (HeldValue value : values) {
            isUndone &= value.discard();
        }
        reminderCalled(null);
        wakeups.restore(null);
        spoiled = null;
        outermost = null;
        return isUndone;
    }

    /**
     * A call was cancelled. Undoes the changes of an inner one.
     *
     * @return whether the memory is equal to the store, or will be at the end of the turn. False after the outermost call, whose
     *     method may still be running
     */
    synchronized boolean cancel(Call call) {
        if (call.values != null && outermost != null) {
            return discard(call);
        }
        return outermost == null && !isSaving;
    }

    @Override
    public boolean isChangeable() {
        return outermost != null;
    }

    @Override
    public void checkChangeable() {
        if (outermost == null) {
            throw new IllegalStateException("events, jobs, state, reminders and timers of the actor " + key
                    + " can be changed only during a call, and not by @ReadOnly methods");
        }
    }
}
