package dev.inlay.actor.internal;

import dev.inlay.actor.RawActorClient.StateChange;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The state of one activation of an actor, which can also be used between its turns. Its fence is never deleted; it expires. After a failed
 * write nothing is known about the state, so the activation must {@link #end}. Thread-safe, but one write at a time.
 */
public interface FencedState {

    /** Never used again. */
    String activationId();

    /**
     * Whether the actor has neither this key nor a fence, and the store can {@link #create} it. That spares a new actor the write that
     * claims its fence.
     */
    Mono<Boolean> canCreate(String key);

    /** Claims the fence and writes, if the actor still has neither the fence nor this key. */
    Mono<Void> create(String key, List<StateChange> changes);

    /** Claims the fence, unless that has been done, and reads. Keys without a value are left out. */
    Mono<Map<String, StoredValue>> read(List<String> keys);

    /**
     * Writes all changes, if this activation still has the fence. Without changes it only checks that.
     *
     * @param expected a key of the actor with the value that it must have, if the store can check that
     */
    Mono<Void> write(List<StateChange> changes, @Nullable ExpectedValue expected);

    /** How many changes a write can have. */
    Mono<Integer> maxChanges();

    /** The activation has this much state in memory, which counts towards the eviction of actors. */
    void holds(long bytes);

    /** Deactivates the actor when its calls have ended. */
    void end();
}
