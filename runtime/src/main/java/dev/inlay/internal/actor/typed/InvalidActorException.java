package dev.inlay.internal.actor.typed;

/**
 * Thrown when an {@link dev.inlay.actor.Actor @Actor} class is declared incorrectly, usually while the application
 * starts. The message says what to change.
 */
public final class InvalidActorException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception for a class.
     *
     * @param type the class that cannot be used as an actor
     * @param problem a description of what is wrong and what is expected
     */
    public InvalidActorException(Class<?> type, String problem) {
        super(type.getName() + " cannot be used as an actor: " + problem);
    }
}
