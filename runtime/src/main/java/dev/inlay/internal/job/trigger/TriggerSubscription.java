package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.MethodOffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What an application accepts on a stream.
 *
 * @param targets the targets whose jobs it accepts
 * @param limits apply to all applications as long as the stream is open
 * @param instance the same random number for all streams of one instance; 0 if that is not known
 * @param methods the job methods of the instance, by their targets
 */
public record TriggerSubscription(
        Set<String> targets, List<Limit> limits, long instance, Map<String, MethodOffer> methods) {

    public TriggerSubscription {
        targets = Set.copyOf(targets);
        limits = List.copyOf(limits);
        methods = Map.copyOf(methods);
    }

    public TriggerSubscription(Set<String> targets, List<Limit> limits, long instance) {
        this(targets, limits, instance, Map.of());
    }

    /** For the only stream of an instance. */
    public TriggerSubscription(Set<String> targets, List<Limit> limits) {
        this(targets, limits, 0);
    }

    /** Adds the methods of an application, if its jobs are accepted. */
    public TriggerSubscription withMethods(String appTarget, List<MethodOffer> offers) {
        if (!targets.contains(appTarget)) {
            return this;
        }
        Set<String> accepted = new HashSet<>(targets);
        Map<String, MethodOffer> byTarget = new HashMap<>();
        for (MethodOffer offer : offers) {
            String target = offer.isDurable()
                    ? JobKeys.methodTarget(appTarget, offer.name())
                    : JobKeys.jobMethodTarget(appTarget, offer.name());
            byTarget.put(target, offer);
            if (offer.capacity() > 0) {
                accepted.add(target);
            }
        }
        return new TriggerSubscription(accepted, limits, instance, byTarget);
    }

    boolean differsOnlyInOffers(TriggerSubscription other) {
        return !methods.equals(other.methods)
                && methods.keySet().equals(other.methods.keySet())
                && targets.equals(other.targets)
                && limits.equals(other.limits);
    }
}
