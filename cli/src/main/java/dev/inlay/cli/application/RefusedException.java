package dev.inlay.cli.application;

import dev.inlay.cli.local.FailedRequestException;

/** A request has failed because of one workflow or job, so those for others can still succeed. */
public final class RefusedException extends FailedRequestException {

    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
        super(message);
    }
}
