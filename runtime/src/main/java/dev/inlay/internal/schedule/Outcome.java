package dev.inlay.internal.schedule;

import dev.inlay.error.ErrorMessages;

/**
 * How the delivery of a trigger has ended.
 *
 * @param reason why it did not succeed, as one short line; empty if that is not known
 */
public record Outcome(Kind kind, String reason) {

    public static final Outcome SUCCEEDED = new Outcome(Kind.SUCCEEDED, "");

    private static final int MAX_REASON = 300;

    /** What it means for the attempts of the trigger. */
    public enum Kind {
        SUCCEEDED,
        /** The application has received the trigger, or may have. That is one attempt. */
        FAILED,
        /** The application has not received the trigger. That is no attempt. */
        UNDELIVERED,
        /** The instance has no handler for the trigger, but one of another version may. That is no attempt. */
        DECLINED
    }

    public Outcome {
        if (!reason.isEmpty()) {
            // It is an application's text, and goes into logs and terminals.
            reason = reason.substring(0, Math.min(reason.length(), MAX_REASON))
                    .replaceAll("[\\p{Cc}\\p{Cs}]+", " ")
                    .strip();
        }
    }

    public static Outcome failed(String reason) {
        return new Outcome(Kind.FAILED, reason);
    }

    public static Outcome undelivered(String reason) {
        return new Outcome(Kind.UNDELIVERED, reason);
    }

    public static Outcome declined(String reason) {
        return new Outcome(Kind.DECLINED, reason);
    }

    /** The outcome of a handler that has failed. */
    public static Outcome of(Throwable error) {
        return error instanceof UndeliveredException undelivered
                ? undelivered.outcome()
                : failed(ErrorMessages.of(error));
    }

    /** Whether it counts as an attempt. Otherwise the trigger waits, and its progress stays the same. */
    public boolean isAttempt() {
        return kind == Kind.SUCCEEDED || kind == Kind.FAILED;
    }
}
