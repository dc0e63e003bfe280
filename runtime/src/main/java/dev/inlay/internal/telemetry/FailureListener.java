package dev.inlay.internal.telemetry;

/** Is notified of work that this instance has given up and set aside. Called on event loops, so it must not block. Thread-safe. */
public interface FailureListener {

    FailureListener NONE = new FailureListener() {};

    /** A trigger of a job or a reminder has used up its attempts. */
    default void triggerFailed(boolean isReminder) {}

    /** @param topic that of the subscription, not the dead letter topic */
    default void deadLetterPublished(String pubsub, String topic) {}

    /** @param binding the input binding */
    default void deadLetterForwarded(String binding) {}

    static FailureListener of(Telemetry telemetry) {
        return InternalTelemetry.of(telemetry).failureListener();
    }
}
