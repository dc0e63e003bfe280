package dev.inlay.internal.schedule;

import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.internal.support.ErrorMessages;

/** A trigger has certainly not reached the application, so it does not count as an attempt. */
public final class UndeliveredException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Dapr's protocol between instances carries only the text of an error. */
    private static final String SUFFIX = "; the trigger was not delivered";

    /** Ends with the other suffix, because a declined trigger is also an undelivered one. */
    private static final String DECLINED = "; the handler is missing" + SUFFIX;

    public UndeliveredException(Throwable cause) {
        super(ErrorMessages.of(cause) + (isReportedBy(cause) ? "" : SUFFIX), cause, false, false);
    }

    private UndeliveredException(String message) {
        super(message, null, false, false);
    }

    /** The instance has no handler for the trigger; see {@link TriggerOutcome.Kind#DECLINED}. */
    public static UndeliveredException declined(String reason) {
        return new UndeliveredException(reason + DECLINED);
    }

    /** The instance has a handler, which would misread the trigger's data. That wait has no limit; see {@link DeclineTimeout}. */
    public static UndeliveredException notUnderstood(NotUnderstoodException cause) {
        return declined(DeclineTimeout.WAITS_FOR_CODE + cause.reason() + " (cure: " + cause.cure() + ")");
    }

    /** The instance lacks the key of the trigger's data. That wait has no limit either. */
    public static UndeliveredException undecryptable(UndecryptableException cause) {
        return declined(DeclineTimeout.WAITS_FOR_CODE + cause.getMessage());
    }

    TriggerOutcome outcome() {
        String message = ErrorMessages.of(this);
        return message.endsWith(DECLINED)
                ? TriggerOutcome.declined(message.substring(0, message.length() - DECLINED.length()))
                : TriggerOutcome.undelivered(message);
    }

    /** Whether an error is this exception, or the report of another instance about one. */
    public static boolean isReportedBy(Throwable error) {
        return ErrorMessages.of(error).endsWith(SUFFIX);
    }
}
