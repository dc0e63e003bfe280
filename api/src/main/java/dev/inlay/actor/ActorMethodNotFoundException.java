package dev.inlay.actor;

/** Signals that an actor has no method with the name that was called. */
public final class ActorMethodNotFoundException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param actor the actor that was called
     * @param method the name of the missing method
     */
    public ActorMethodNotFoundException(ActorKey actor, String method) {
        super(message(actor, method));
    }

    /**
     * Other instances recognize the exception by this text.
     *
     * @param actor the actor
     * @param method the name of the method
     * @return the message
     */
    public static String message(ActorKey actor, String method) {
        return "actor method not found: actors/" + actor.type() + "/" + actor.id() + "/method/" + method;
    }
}
