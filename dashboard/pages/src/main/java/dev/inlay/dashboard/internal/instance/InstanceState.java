package dev.inlay.dashboard.internal.instance;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.traffic.PolicyActivity;
import dev.inlay.dashboard.internal.traffic.Slot;
import dev.inlay.dashboard.internal.traffic.TopicActivity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance and what is known about it.
 *
 * @param hasOpenedPort whether its API has ever accepted a connection, which it does not while the application starts
 * @param metadata null if its runtime has never answered
 * @param calls what it has called in the last minute
 * @param policies what its resiliency policies did in the last minute
 * @param topics the events that it has published and received in the last minute
 * @param history what it has called in the last minutes
 */
public record InstanceState(
        Instance instance,
        Health health,
        @JsonIgnore boolean hasOpenedPort,
        @Nullable InstanceMetadata metadata,
        List<Edge> calls,
        List<PolicyActivity> policies,
        List<TopicActivity> topics,
        @JsonIgnore List<Slot> history) {

    /** The health of an instance. */
    public enum Health {
        READY,
        /** It answers, but is not ready. */
        NOT_READY,
        /** Its runtime does not answer: it starts, hangs, or has no API. */
        SILENT
    }
}
