package dev.inlay.internal.actor;

import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The state of one activation of an actor, which can also be used between its turns. An activation writes either behind the fence, or by
 * comparing a key of its own. After a failed write nothing is known about the state, so it must {@link #end}. Thread-safe, but one write at
 * a time.
 */
public interface FencedState {

    /** Never used again. */
    String activationId();

    /** Whether the store can {@link #compareAndWrite} with this key and the fence. Redis Cluster cannot, nor a store that encrypts this key. */
    Mono<Boolean> canCompare(String key);

    /**
     * Writes all changes, if keys of the actor have the expected values. Does not claim the fence.
     *
     * @param fence is asked before each attempt for a value of the fence, which expires; null to leave the fence
     */
    Mono<Void> compareAndWrite(
            List<StateChange> changes, List<ExpectedValue> expected, Supplier<@Nullable StateValue> fence);

    /** Claims the fence, unless that has been done, and reads. Keys without a value are left out. */
    Mono<Map<String, StoredValue>> read(List<String> keys);

    /** Writes all changes, if this activation still has the fence. Without changes it only checks that. */
    Mono<Void> write(List<StateChange> changes);

    /** How many changes a write can have. */
    Mono<Integer> maxChanges();

    /** The activation has this much state in memory, which counts towards the eviction of actors. Without any, it leaves no fence. */
    void holds(long bytes);

    /** The idle timeout begins no earlier than at this monotonic time. The actor can still be evicted or moved. */
    void expectCallAt(long nanoTime);

    /** Deactivates the actor when its calls have ended. */
    void end();

    /**
     * Deactivates the actor if it has no call. So no call brings work to an activation that has decided to end.
     *
     * @param whenUnused is run otherwise, when the calls have ended. Replaces that of an earlier attempt
     */
    void endIfUnused(Runnable whenUnused);
}
