package dev.inlay.internal.resiliency;

import dev.inlay.resiliency.StatusCode;

/** Wraps a value that counts as a failure, because retry operators handle errors only. Has no stack trace. */
final class FailedValueException extends RuntimeException {

    private final transient Object value;
    private final transient StatusCode status;

    FailedValueException(Object value, StatusCode status) {
        super("answered with " + status.protocol() + " status " + status.code(), null, false, false);
        this.value = value;
        this.status = status;
    }

    Object value() {
        return value;
    }

    StatusCode status() {
        return status;
    }
}
