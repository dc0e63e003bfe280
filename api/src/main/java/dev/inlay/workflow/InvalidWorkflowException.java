package dev.inlay.workflow;

/**
 * Thrown when a {@link Workflow @Workflow} or {@link Activities @Activities} type is declared incorrectly, usually
 * while the application starts. The message says what to change.
 */
public final class InvalidWorkflowException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception for a type.
     *
     * @param type the class or interface that cannot be used
     * @param problem a description of what is wrong and what is expected
     */
    public InvalidWorkflowException(Class<?> type, String problem) {
        super(type.getName() + " cannot be used for workflows: " + problem);
    }
}
