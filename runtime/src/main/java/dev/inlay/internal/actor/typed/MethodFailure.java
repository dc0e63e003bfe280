package dev.inlay.internal.actor.typed;

/** The code of an actor has failed, in contrast to what is around it. The cause is its exception. */
final class MethodFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Throwable reason;

    MethodFailure(Throwable reason) {
        super(null, reason, false, false);
        this.reason = reason;
    }

    static MethodFailure of(Throwable error) {
        return error instanceof MethodFailure failure ? failure : new MethodFailure(error);
    }

    /** The exception of the actor's code. */
    Throwable reason() {
        return reason;
    }
}
