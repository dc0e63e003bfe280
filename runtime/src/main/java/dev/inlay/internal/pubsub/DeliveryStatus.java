package dev.inlay.internal.pubsub;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What has become of an event that needs no other attempt in this instance.
 *
 * @param metricLabels {@code process_status} and {@code status} of Dapr's metrics
 * @param rejection why the event belongs to the dead letters; empty if it does not
 */
public record DeliveryStatus(List<String> metricLabels, String rejection, Kind kind) {

    /** Says what becomes of a rejected event if the subscription has no dead letter topic. */
    enum Kind {
        /** The application has decided, and the event is discarded. */
        FINAL,

        /** The message could not be read or routed, so that the application has not seen it. */
        UNDELIVERABLE,

        /** The application cannot read it, finds it invalid or lacks its route. It is kept. */
        UNREAD,

        /** It is known to be for another version of the application. It is kept. */
        OF_OTHER_VERSION,

        /** It goes back to the broker, for another instance, even if there is a dead letter topic. */
        LEFT
    }

    static final DeliveryStatus SUCCESS = new DeliveryStatus(List.of("success", "success"), "", Kind.FINAL);

    /** The application does not have the method of gRPC for events. */
    static final DeliveryStatus UNIMPLEMENTED =
            unhandled(Kind.UNREAD, "the application does not implement the method for events");

    static final DeliveryStatus NOT_FOUND = unhandled(Kind.UNREAD, "the application responded with status 404");

    private static final DeliveryStatus DROP = dropped("the application responded with DROP");

    private static final List<String> RETRY = List.of("retry", "retry");

    /** The application does not want the event, or no route matches. */
    static DeliveryStatus dropped(String reason) {
        return new DeliveryStatus(List.of("drop", "success"), reason, Kind.FINAL);
    }

    /** The event cannot be delivered, now or later. */
    static DeliveryStatus rejected(String reason) {
        return new DeliveryStatus(List.of("drop", "drop"), reason, Kind.FINAL);
    }

    /** The message cannot be read or routed. */
    static DeliveryStatus undeliverable(String reason) {
        return new DeliveryStatus(List.of("drop", "drop"), reason, Kind.UNDELIVERABLE);
    }

    /** The application has not handled the event, but other code may. */
    static DeliveryStatus unhandled(Kind kind, String reason) {
        return new DeliveryStatus(kind == Kind.LEFT ? RETRY : List.of("drop", "drop"), reason, kind);
    }

    /** The labels {@code process_status} and {@code status} of Dapr's metrics. */
    static List<String> labels(@Nullable Object status, @Nullable Throwable error) {
        return status instanceof DeliveryStatus known ? known.metricLabels : RETRY;
    }

    /** Only the first label, as the metrics of batches have it. */
    static List<String> firstLabel(@Nullable Object status, @Nullable Throwable error) {
        return labels(status, error).subList(0, 1);
    }

    /** The status that an application has responded with; null if it wants the event again. */
    static @Nullable DeliveryStatus ofResponse(@Nullable Object word) {
        return "SUCCESS".equals(word) ? SUCCESS : "DROP".equals(word) ? DROP : null;
    }
}
