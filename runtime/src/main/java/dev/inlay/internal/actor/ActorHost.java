package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Mono;

/**
 * The actors of an application, as the runtime calls them. Implementations differ in where the actors are: beans of this
 * process, or an application behind HTTP or gRPC.
 *
 * <p>The runtime makes the calls of one actor one after the other, except for reentrant calls and those of read-only methods.
 * The first call of an actor activates it. A call is cancelled only if the runtime gives it up, not if its caller
 * leaves; in this process, it must not save anything then.
 */
public interface ActorHost {

    /**
     * Calls a method of an actor.
     *
     * @param request its method is the name of the actor's method
     * @return fails if there is no response. {@link ActorMethodNotFoundException} if there is no such method
     */
    Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request);

    /** Delivers a reminder or timer. */
    Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger);

    /** Surrounds the delivery of a trigger. It has no turn yet, so the actor takes calls while the trigger waits here. */
    default <T> Mono<T> admit(ActorKey actor, ActorTrigger trigger, Mono<T> delivery) {
        return delivery;
    }

    /** Deactivates an actor after its last call. */
    Mono<Void> deactivate(ActorKey actor);

    /** Completes when the methods have returned whose calls were cancelled. A deactivation need not wait for them. Never fails. */
    default Mono<Void> methodsEnded() {
        return Mono.empty();
    }

    /** Whether calls of this method can run side by side with each other. */
    default boolean isReadOnly(String actorType, String method) {
        return false;
    }

    /** Whether the type is known to have this method. False for a host that cannot tell before a call. */
    default boolean hasMethod(String actorType, String method) {
        return false;
    }

    /** Whether the actors are objects of this process. They can be called before the application accepts other calls. */
    default boolean isInProcess() {
        return false;
    }

    /** What becomes of a reminder or timer after it was delivered. */
    enum TriggerResult {
        /** It goes on. */
        CONTINUE,
        /** The actor does not want it any more. */
        CANCEL
    }
}
