package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorState;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.NewerFields;
import dev.inlay.state.StateValue;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value in the state of an active actor.
 *
 * <p>Invariants: {@code stored} is what the store contains. After {@link #discard} the value is equal to it again, also if the
 * actor has changed the object itself: such a value is read from JSON anew. For the same reason a change is recognised by comparing
 * JSON, not by calls of {@link #set}.
 *
 * <p>The fields that a newer version of the class has added are not part of {@code stored}. They are added to what is saved, until the
 * value is deleted.
 *
 * <p>Read-only calls may read it at the same time; all else is done by one call at a time.
 */
final class HeldValue implements ActorState<Object> {

    private final StateType type;
    private final JsonCodec codec;
    private final TurnState turn;
    private byte @Nullable [] stored;
    private @Nullable Object value;

    /** The object that {@code stored} was read into or written from. */
    private @Nullable Object saved;

    private boolean isUsed;
    private boolean isNormalized;
    private byte @Nullable [] next;

    private @Nullable NewerFields newer;
    private @Nullable NewerFields nextNewer;
    private boolean isDeleted;

    /**
     * @param stored what the store contains; null for nothing
     * @param reader null if other versions of the class are not known
     * @throws dev.inlay.internal.contract.NotUnderstoodException if this code would misread the value
     */
    HeldValue(
            StateType type,
            JsonCodec codec,
            TurnState turn,
            byte @Nullable [] stored,
            @Nullable ContractReader reader) {
        this.newer = stored == null || reader == null ? null : reader.checkKeepingNewerFieldsNow(stored);
        this.type = type;
        this.codec = codec;
        this.turn = turn;
        this.stored = stored;
        this.value = stored == null ? null : type.read(stored, codec);
        this.saved = value;
        if (type.mayBeInField()) {
            normalize();
        }
    }

    /** Other writers may order the fields differently, which is no change. */
    private void normalize() {
        if (!isNormalized && stored != null && value != null) {
            try {
                stored = type.write(value, codec);
            } catch (CodecException refused) {
                // An earlier release has stored it. It can still be read, and replaced.
            }
        }
        isNormalized = true;
    }

    /** Whether the actor may change anything now. */
    interface TurnState {

        boolean isChangeable();

        /** Throws {@link IllegalStateException} if the actor may not change anything now. */
        void checkChangeable();
    }

    @Override
    public Optional<Object> get() {
        if (value != null && turn.isChangeable()) {
            normalize();
            isUsed = true;
        }
        return Optional.ofNullable(value);
    }

    @Override
    public void set(Object newValue) {
        turn.checkChangeable();
        value = Objects.requireNonNull(newValue, "the new value is null; use delete() to have none");
        isUsed = true;
    }

    @Override
    public void delete() {
        turn.checkChangeable();
        value = null;
        isUsed = true;
        isDeleted = true;
    }

    boolean isPresent() {
        return value != null;
    }

    /** The change since the last {@link #saved}; null if there is none. */
    @Nullable StateChange change(JsonCodec writer) {
        Object current = value;
        next = !isUsed && !type.mayBeInField() ? stored : current == null ? null : type.write(current, writer);
        byte[] json = next;
        nextNewer = newer;
        if (Arrays.equals(json, stored) && (newer == null || !isDeleted)) {
            return null;
        }
        nextNewer = json == null || newer == null || isDeleted ? null : newer.in(json);
        if (nextNewer != null) {
            json = nextNewer.json();
        }
        return new StateChange(type.key(), json == null ? null : StateValue.json(json), Map.of());
    }

    /** The last {@link #change} is in the store. */
    void saved() {
        stored = next;
        saved = value;
        newer = nextNewer;
        isDeleted = false;
        isNormalized |= isUsed;
        isUsed = false;
    }

    /**
     * Undoes all changes since the last {@link #saved}.
     *
     * @return false if a field of the actor may still have a changed object
     */
    boolean discard() {
        boolean isChanged = type.mayBeInField() ? isChanged() : isUsed;
        if (isChanged) {
            value = stored == null ? null : type.read(stored, codec);
            saved = value;
        }
        isUsed = false;
        isDeleted = false;
        return !isChanged || !type.mayBeInField();
    }

    @SuppressWarnings("ReferenceEquality") // A field of the actor may refer to either object.
    private boolean isChanged() {
        try {
            return value != saved || (value != null && !Arrays.equals(type.write(value, codec), stored));
        } catch (RuntimeException unwritable) {
            return true;
        }
    }

    /** Whether this very object is the value, and has its declared type. */
    @SuppressWarnings("ReferenceEquality")
    boolean has(@Nullable Object object, Type declared) {
        return object == value && type.type().equals(declared);
    }

    /** @param json null if there is no value, or if it cannot be written in the middle of the turn */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Snapshot(@Nullable Object value, byte @Nullable [] json) {}

    /** The value, for {@link #restore}. */
    Snapshot current() {
        return new Snapshot(value, jsonOrNull());
    }

    /**
     * Goes back to an earlier value of the same turn.
     *
     * @return false if that object has been changed in place. A copy would not help, because the outer call may still use the object
     */
    boolean restore(Snapshot earlier) {
        value = earlier.value();
        isDeleted &= value == null;
        return Arrays.equals(earlier.json(), jsonOrNull());
    }

    private byte @Nullable [] jsonOrNull() {
        try {
            return value == null ? null : type.write(value, codec);
        } catch (RuntimeException unwritable) {
            return null;
        }
    }

    String key() {
        return type.key();
    }
}
