package dev.inlay.internal.schedule;

import dev.inlay.internal.support.ErrorMessages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How the delivery of a trigger has ended.
 *
 * @param reason why it did not succeed, as one short line; empty if that is not known
 * @param retry what the method says about the retry of a failed attempt; null if the failure policy of the job decides
 * @param stackTrace for the failed trigger; empty if it is not known, or if another attempt follows
 * @param task null unless a duplicate can make this failure the last one of a task
 * @param encryptedReport what a store keeps in the place of the reason and the stack trace; null if the application has no key
 */
public record TriggerOutcome(
        Kind kind,
        String reason,
        @Nullable RetryDecision retry,
        String stackTrace,
        @Nullable FailedTask task,
        @Nullable String encryptedReport) {

    public static final TriggerOutcome SUCCEEDED = new TriggerOutcome(Kind.SUCCEEDED, "");
    public static final TriggerOutcome COMMITTED = new TriggerOutcome(Kind.COMMITTED, "");
    public static final TriggerOutcome NOT_FOUND =
            new TriggerOutcome(Kind.NOT_FOUND, "the application has responded with status 404");

    public static final TriggerOutcome RETURNED = new TriggerOutcome(Kind.RETURNED, "");

    /** The usual case for a tier that lacks a scheduled method, and so no reason for a warning. */
    public static final TriggerOutcome DECLARED_ELSEWHERE = declined("another instance has declared its schedule");

    private static final int MAX_REASON = 300;
    /** A method's own trace is shortened by its frames, to this many bytes. */
    public static final int MAX_STACK_TRACE = 8000;

    /** What it means for the attempts of the trigger. */
    public enum Kind {
        SUCCEEDED,
        /** It has succeeded, and the transaction of its method has recorded that in the store. */
        COMMITTED,
        /** The application has received the trigger, or may have. That is one attempt. */
        FAILED,
        /** The application has not received the trigger. That is no attempt. */
        UNDELIVERED,
        /** The instance has no handler for the trigger, but one of another version may. That is no attempt. */
        DECLINED,
        /** The instance has not begun the job, because it stops or because the job was paused while it waited there. That is no attempt. */
        RETURNED,

        /**
         * The application has answered a job with status 404, either on purpose or because it has no handler. The job is offered to each
         * other instance once, and is then kept as a failed trigger, without a retry.
         */
        NOT_FOUND
    }

    public TriggerOutcome {
        if (!reason.isEmpty()) {
            // It is an application's text, and goes into logs and terminals.
            reason = reason.substring(0, Math.min(reason.length(), MAX_REASON))
                    .replaceAll("[\\p{Cc}\\p{Cs}]+", " ")
                    .strip();
        }
        if (stackTrace.length() > MAX_STACK_TRACE) {
            // The root cause is at the end.
            stackTrace = stackTrace.substring(0, MAX_STACK_TRACE / 2) + "\n\t…\n"
                    + stackTrace.substring(stackTrace.length() - MAX_STACK_TRACE / 2);
        }
    }

    /** @param delay the back-off; null if there is no retry */
    public record RetryDecision(@Nullable Duration delay) {}

    /**
     * What the failed trigger of a task with a key is made of if a duplicate has overwritten its row. Only the instance that has run the task
     * still has its data then.
     *
     * @param isFollowed whether that instance has seen the duplicate. Otherwise one may have come since
     */
    public record FailedTask(JobData data, boolean isFollowed) {}

    public TriggerOutcome(
            Kind kind, String reason, @Nullable RetryDecision retry, String stackTrace, @Nullable FailedTask task) {
        this(kind, reason, retry, stackTrace, task, null);
    }

    public TriggerOutcome(Kind kind, String reason, @Nullable RetryDecision retry, String stackTrace) {
        this(kind, reason, retry, stackTrace, null);
    }

    public TriggerOutcome(Kind kind, String reason, @Nullable RetryDecision retry) {
        this(kind, reason, retry, "");
    }

    public TriggerOutcome(Kind kind, String reason) {
        this(kind, reason, null);
    }

    /** @param task of a run that was cut off, if a duplicate can have overwritten its row; it then becomes a failed trigger */
    public static TriggerOutcome returned(@Nullable FailedTask task) {
        return task == null
                ? RETURNED
                : new TriggerOutcome(
                        Kind.RETURNED, "its run was cut off after a duplicate had taken its place", null, "", task);
    }

    public static TriggerOutcome failed(String reason) {
        return new TriggerOutcome(Kind.FAILED, reason);
    }

    public static TriggerOutcome undelivered(String reason) {
        return new TriggerOutcome(Kind.UNDELIVERED, reason);
    }

    public static TriggerOutcome declined(String reason) {
        return new TriggerOutcome(Kind.DECLINED, reason);
    }

    /** The outcome of a handler that has failed. */
    public static TriggerOutcome of(Throwable error) {
        if (error instanceof OutcomeException known) {
            return known.outcome();
        }
        if (error instanceof JobNotFoundException) {
            return NOT_FOUND;
        }
        return error instanceof UndeliveredException undelivered
                ? undelivered.outcome()
                : failed(ErrorMessages.of(error));
    }

    public TriggerOutcome withEncryptedReport(@Nullable String report) {
        return new TriggerOutcome(kind, reason, retry, stackTrace, task, report);
    }

    /** Whether it counts as an attempt. Otherwise the trigger waits, and its progress stays the same. */
    public boolean isAttempt() {
        return isDelivered() || kind == Kind.FAILED;
    }

    /** Whether the trigger is done, without a retry. */
    public boolean isDelivered() {
        return kind == Kind.SUCCEEDED || kind == Kind.COMMITTED || kind == Kind.NOT_FOUND;
    }

    /** Whether an instance of another version may have a handler that this one lacks. */
    public boolean mayLackHandler() {
        return kind == Kind.DECLINED || kind == Kind.NOT_FOUND;
    }
}
