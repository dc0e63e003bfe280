package dev.inlay.job.internal.delivery;

import java.util.List;
import java.util.Set;

/**
 * What an application accepts on a stream.
 *
 * @param targets the targets whose jobs it accepts
 * @param limits apply to all applications as long as the stream is open
 */
public record Subscription(Set<String> targets, List<Limit> limits) {

    public Subscription {
        targets = Set.copyOf(targets);
        limits = List.copyOf(limits);
    }
}
