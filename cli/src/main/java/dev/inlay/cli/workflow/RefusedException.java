package dev.inlay.cli.workflow;

import dev.inlay.cli.local.FailedRequestException;

/** A request has failed because of one workflow, so those for others can still succeed. */
final class RefusedException extends FailedRequestException {

    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
        super(message);
    }
}
