package dev.inlay.internal.schedule;

/** The application has answered a job with status 404, and may or may not have its handler; see {@link TriggerOutcome.Kind#NOT_FOUND}. */
public final class JobNotFoundException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public JobNotFoundException() {
        super("the application has responded with status 404", null, false, false);
    }
}
