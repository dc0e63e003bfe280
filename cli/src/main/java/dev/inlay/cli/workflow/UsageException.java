package dev.inlay.cli.workflow;

/** The command line is invalid. The message is for the user. */
final class UsageException extends Exception {

    private static final long serialVersionUID = 1L;

    UsageException(String message) {
        super(message);
    }
}
