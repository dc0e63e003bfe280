package dev.inlay.internal.actor;

/** A call has not been executed, because its actor is moving to another instance. It can be made again at once. */
final class ActorMovedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ActorMovedException() {
        super("the actor is moving to another instance", null, false, false);
    }
}
