package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.QueueRoute;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits and the load of a queue of workflows.
 *
 * @param load null if the queue has only a limit per key, whose workflows nothing counts together
 */
public record QueueStatus(Definition queue, @Nullable Load load) {

    /**
     * A configured queue.
     *
     * @param perKey 0 without such a limit
     * @param shared null without a concurrency and a rate
     */
    public record Definition(String name, int perKey, QueueRoute.@Nullable Gate shared) {}

    /**
     * @param running the ids of the workflows that hold a slot; none if the queue has no concurrency
     * @param waiting includes workflows that have ended or were admitted for their priority, until the queue reaches their places
     */
    public record Load(List<String> running, long waiting) {}
}
