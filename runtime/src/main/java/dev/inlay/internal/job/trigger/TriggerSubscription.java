package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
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
        Set<QueueTarget> targets, List<Limit> limits, long instance, Map<QueueTarget, MethodOffer> methods) {

    public TriggerSubscription {
        targets = Set.copyOf(targets);
        limits = List.copyOf(limits);
        methods = Map.copyOf(methods);
    }

    public TriggerSubscription(Set<QueueTarget> targets, List<Limit> limits, long instance) {
        this(targets, limits, instance, Map.of());
    }

    /** For the only stream of an instance. */
    public TriggerSubscription(Set<QueueTarget> targets, List<Limit> limits) {
        this(targets, limits, 0);
    }

    /** Adds the methods of an application, if its jobs are accepted. */
    public TriggerSubscription withMethods(QueueTarget.Application appTarget, List<MethodOffer> offers) {
        if (!targets.contains(appTarget)) {
            return this;
        }
        Set<QueueTarget> accepted = new HashSet<>(targets);
        Map<QueueTarget, MethodOffer> byTarget = new HashMap<>();
        for (MethodOffer offer : offers) {
            QueueTarget target =
                    offer.isDurable() ? appTarget.taskMethod(offer.name()) : appTarget.jobMethod(offer.name());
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
