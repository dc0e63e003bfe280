package dev.inlay.internal.network.operator;

/** The manifests that an application needs to start cannot be loaded from the operator. */
public final class OperatorUnavailableException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    OperatorUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
