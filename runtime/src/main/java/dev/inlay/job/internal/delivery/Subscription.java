package dev.inlay.job.internal.delivery;

import java.util.List;
import java.util.Set;

/**
 * What an application accepts on a stream.
 *
 * @param targets the targets whose jobs it accepts
 * @param limits apply to all applications as long as the stream is open
 * @param instance the same random number for all streams of one instance; 0 if that is not known
 */
public record Subscription(Set<String> targets, List<Limit> limits, long instance) {

    public Subscription {
        targets = Set.copyOf(targets);
        limits = List.copyOf(limits);
    }

    /** For the only stream of an instance. */
    public Subscription(Set<String> targets, List<Limit> limits) {
        this(targets, limits, 0);
    }
}
