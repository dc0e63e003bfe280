package dev.inlay.internal.deadletter;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Keeps the events that cannot be handled, and for which their broker or binding has no place. Each becomes a job that fails at once, and so
 * a failed trigger. Its retry delivers the event again. Thread-safe.
 */
public final class KeptEvents {

    /** Of the names of those jobs. */
    public static final String PREFIX = "inlay.event-";

    /** Dapr's scheduler has no failed triggers, and would drop a job after its last attempt. */
    private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

    /**
     * The JSON document of such a job.
     *
     * @param subscription the topic that was subscribed to, which can have wildcards; null for the event of a binding
     * @param topic that of the message; null for the event of a binding
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    public record Event(
            String component,
            @Nullable String subscription,
            @Nullable String topic,
            String reason,
            Map<String, String> metadata,
            byte[] data) {

        public static Event of(JobData job) {
            return Objects.requireNonNull(JsonCodec.standard().decode(job.value(), Event.class));
        }

        /** Completes when the scheduler has the event. */
        public Mono<Void> keepIn(JobScheduler scheduler) {
            return Mono.defer(() -> scheduler.schedule(
                    new JobSpec(
                            new JobKey(JobTarget.APPLICATION, PREFIX + UUID.randomUUID()),
                            null,
                            "0s",
                            null,
                            null,
                            new JobData("", JsonCodec.standard().encode(this)),
                            new FailurePolicy.Constant(RETRY_INTERVAL, null)),
                    false));
        }

        /** For the list of failed triggers. */
        public String describe() {
            return "an event of " + (topic == null ? "binding " : "topic " + topic + " in ") + component
                    + " was not handled: " + reason;
        }
    }

    /** A building block that delivers events. */
    public interface Receiver {

        /** Whether it has a method whose events could be kept. */
        boolean mayKeepEvents();

        /** Fails unless the event was handled, or was kept once more. */
        Mono<Void> deliverAgain(Event event);
    }

    private volatile @Nullable Receiver topics;
    private volatile @Nullable Receiver bindings;

    public void deliverTo(@Nullable Receiver ofTopics, @Nullable Receiver ofBindings) {
        topics = ofTopics;
        bindings = ofBindings;
    }

    /** Whether the application needs the triggers of jobs for this. */
    public boolean areExpected() {
        return (topics instanceof Receiver one && one.mayKeepEvents())
                || (bindings instanceof Receiver other && other.mayKeepEvents());
    }

    public Mono<Void> deliverAgain(Event event) {
        Receiver receiver = event.topic() == null ? bindings : topics;
        return receiver == null
                ? Mono.error(new IllegalStateException("this instance receives no events"))
                : receiver.deliverAgain(event);
    }
}
