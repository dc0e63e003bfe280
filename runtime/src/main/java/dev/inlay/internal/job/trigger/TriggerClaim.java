package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.TaskTable;
import reactor.core.publisher.Mono;

/** The right of this instance to run a trigger. A handler finds it in its Reactor context, unless nobody can take the trigger over. Thread-safe. */
public interface TriggerClaim {

    TriggerClaim PERMANENT = Mono::never;

    /** Completes when this instance learns that the trigger is delivered again, whatever becomes of this run. */
    Mono<Void> lost();

    /** Whether the claim may be lost without this instance knowing, as after a stall. */
    default boolean isInDoubt() {
        return false;
    }

    /** Asks the store, and fails with {@link RunAbortedException} if the claim is lost. */
    default Mono<Void> check() {
        return Mono.empty();
    }

    /**
     * Records the success of the trigger in a transaction of the application, or fails as {@link #check} does.
     *
     * @return what must run after the commit; empty if the success has to be recorded afterwards
     */
    default Mono<Runnable> completeIn(TaskTable.Caller transaction) {
        return Mono.empty();
    }

    /** Whether such a transaction has committed. */
    default boolean isCompleted() {
        return false;
    }
}
