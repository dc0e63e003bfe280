package dev.inlay.internal.job.store;

/**
 * Why a trigger has failed. Stores keep it as one text, whose first line is the reason.
 *
 * @param reason one line
 * @param stackTrace empty if it is not known
 */
public record FailureReport(String reason, String stackTrace) {

    public static FailureReport parse(String text) {
        int end = text.indexOf('\n');
        return end < 0
                ? new FailureReport(text, "")
                : new FailureReport(text.substring(0, end), text.substring(end + 1));
    }

    public String text() {
        return stackTrace.isEmpty() ? reason : reason + "\n" + stackTrace;
    }
}
