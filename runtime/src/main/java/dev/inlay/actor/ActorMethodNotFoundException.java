package dev.inlay.actor;

/** An actor has no such method. */
public final class ActorMethodNotFoundException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ActorMethodNotFoundException(ActorKey actor, String method) {
        super(message(actor, method));
    }

    /** Other instances recognize the exception by this text. */
    static String message(ActorKey actor, String method) {
        return "actor method not found: actors/" + actor.type() + "/" + actor.id() + "/method/" + method;
    }
}
