package dev.inlay.internal.actor;

import dev.inlay.state.StateValue;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that the state of an actor is changed by one activation at a time, even if two instances both believe to host the actor.
 *
 * <p>The store has a value for each actor, the fence, which names the activation that may change the state. An activation writes its
 * name there before it reads or changes anything. Every change requires that the name is still there, which the store checks within
 * the transaction. So when another activation has begun to read, nobody changes what it reads.
 *
 * <p>A change without a reply may be executed later. If it is repeated, the activation takes a new name in the same transaction, so
 * that the late one is rejected. If no attempt has a reply, the activation must end: what it would read next could still change.
 *
 * <p>On a server, every change takes a new name, and names are numbered. So if a failover or a restore loses a change, the store has
 * an earlier name, and rejects what the activation computes from its memory.
 *
 * <p>Contains only the rules; {@link ActorStates} executes them. Thread-safe.
 */
final class StateFence {

    private final String activationId;
    private long names;
    private @Nullable StateValue name;
    private long lastChange;
    private boolean canLoseChanges;
    private boolean isUncertain;
    private volatile boolean hasState;

    StateFence(String activationId) {
        this.activationId = activationId;
    }

    /**
     * An attempt to change the state.
     *
     * @param expected the name that must be in the store
     * @param replacement the name that the attempt must write; null to leave the other one
     */
    record Attempt(StateValue expected, @Nullable StateValue replacement) {}

    /** A name that was not used before. */
    synchronized StateValue newName() {
        return StateValue.raw((activationId + "/" + ++names).getBytes(StandardCharsets.US_ASCII));
    }

    /** Whether the activation has written its name. */
    synchronized boolean isClaimed() {
        return name != null;
    }

    /** The name that the store is known to have; null if there is none, or if it is not certain. */
    synchronized @Nullable StateValue certainName() {
        return isUncertain ? null : name;
    }

    /** Whether the actor is known to have a value. It may have one although this is false. */
    boolean hasState() {
        return hasState;
    }

    void hasState(boolean isKnown) {
        hasState = isKnown;
    }

    /**
     * The store has this name.
     *
     * @param isServer whether the store can go back in time while this process runs
     */
    synchronized void claimed(StateValue written, boolean isServer) {
        name = written;
        canLoseChanges = isServer;
    }

    /** The number of the latest name that a change is known to have written; 0 if there is none. */
    synchronized long lastChange() {
        return lastChange;
    }

    /**
     * Begins an attempt. The activation must have written its name.
     *
     * @param isConditional whether a repeated attempt would fail if the first was executed, so that each must leave its own name
     */
    synchronized Attempt begin(boolean isConditional) {
        StateValue current = name;
        if (current == null) {
            throw new IllegalStateException("an actor has changed its state before it has claimed its place");
        }
        return new Attempt(current, canLoseChanges || isUncertain || isConditional ? newName() : null);
    }

    /** An attempt was executed. */
    synchronized void succeeded(Attempt attempt) {
        if (attempt.replacement() != null) {
            advanceTo(attempt.replacement());
        }
    }

    /** The replies to concurrent changes arrive in any order. */
    private void advanceTo(StateValue stored) {
        long number = numberOf(stored);
        if (number >= lastChange) {
            name = stored;
            lastChange = number;
            isUncertain = false;
        }
    }

    private long numberOf(StateValue own) {
        byte[] bytes = own.bytes();
        long number = 0;
        for (int i = activationId.length() + 1; i < bytes.length; i++) {
            number = number * 10 + bytes[i] - '0';
        }
        return number;
    }

    /** It is not known whether an attempt was, or will be, executed. */
    synchronized void uncertain() {
        isUncertain = true;
    }

    /** Whether a change may still be executed, so that the activation must end. */
    synchronized boolean isUncertain() {
        return isUncertain;
    }

    /**
     * An attempt was rejected, since the store has this value.
     *
     * @param before the {@link #lastChange} before the attempt
     * @return whether it is a current name of this activation, so that the activation still has its place
     */
    synchronized boolean isKept(@Nullable StateValue actual, long before) {
        if (actual == null || !isOwn(actual) || numberOf(actual) < before) {
            return false;
        }
        advanceTo(actual);
        return true;
    }

    /** Whether a value is a name of this activation. */
    boolean isOwn(@Nullable StateValue actual) {
        return actual != null && new String(actual.bytes(), StandardCharsets.US_ASCII).startsWith(activationId + "/");
    }
}
