package dev.inlay.controlplane.process;

/** A role cannot start. The message becomes the fatal log line: it names the problem and the solution. */
public final class RoleStartException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String scope;

    /** @param scope the log scope of the fatal line, such as {@code dapr.operator} */
    public RoleStartException(String scope, String message) {
        super(message);
        this.scope = scope;
    }

    /** @param scope the log scope of the fatal line, such as {@code dapr.operator} */
    public RoleStartException(String scope, String message, Throwable cause) {
        super(message, cause);
        this.scope = scope;
    }

    /** The log scope of the fatal line. */
    public String scope() {
        return scope;
    }
}
