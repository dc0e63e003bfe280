package dev.inlay.internal.block;

/** The application wants an event again. */
public final class RejectedEventException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    /** @param status that of HTTP, for resiliency policies; 0 if there is none */
    public RejectedEventException(String message, int status) {
        super(message, null, false, false);
        this.status = status;
    }

    int status() {
        return status;
    }
}
