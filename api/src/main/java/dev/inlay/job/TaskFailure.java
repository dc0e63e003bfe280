package dev.inlay.job;

/**
 * The failure of the last attempt of a background task, as the method that {@link Durable#onFailure} names gets it. It is stored with that
 * call, so it describes the exception in texts.
 *
 * @param task the name of the task or job that has failed
 * @param attempts the number of its attempts
 * @param type the name of the exception's class, such as {@code java.io.IOException}
 * @param message the message of the exception, of which 1,000 characters are kept; empty if it has none
 * @param stackTrace the exception with its causes, as the history keeps it
 */
public record TaskFailure(String task, int attempts, String type, String message, String stackTrace) {}
