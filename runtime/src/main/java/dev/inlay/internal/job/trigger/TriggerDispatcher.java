package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.trigger.Effect.ClaimParked;
import dev.inlay.internal.job.trigger.Effect.Finish;
import dev.inlay.internal.job.trigger.Effect.Park;
import dev.inlay.internal.job.trigger.Effect.Send;
import dev.inlay.internal.job.trigger.Effect.Throttled;
import dev.inlay.internal.schedule.Throttle;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which application gets a trigger, and when: in turn over all streams that accept its target, and within the
 * concurrency limits. It has no threads and no connections: each method takes an event and returns what is to be done.
 *
 * <p>Invariants, for each trigger that it was given:
 *
 * <ul>
 *   <li>It waits, or runs on exactly one stream, or has been returned by exactly one {@link Finish} or {@link Park}.
 *   <li>A result is only accepted from the stream that the trigger runs on, and only once.
 *   <li>A job whose handler an instance may lack is offered to each other one once, before it is returned with the last outcome.
 *   <li>If a stream ends, its triggers run again on another one. Without another one they are parked.
 *   <li>At most {@link #MAX_CLAIMED} triggers of a target are here; more are parked until half of them are done. The same
 *       happens if those of all targets have too many bytes. So memory is limited if applications are slow.
 *   <li>While its application cannot be reached, the triggers of a target start as its {@link Throttle} allows.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class TriggerDispatcher {

    static final int MAX_CLAIMED = 10_000;

    /** A target can always have so many triggers, however much memory the others use. */
    static final int MIN_CLAIMED = 16;

    private final long maxBytes;
    private final TimeSource time;
    private final Map<Long, Stream> streams = new LinkedHashMap<>();
    private final Map<QueueTarget, Target> targets = new HashMap<>();
    private int replicas = 1;
    private int ownIndex;

    private static final class Stream {
        private final long id;
        private TriggerSubscription subscription;
        private final Map<Long, TriggerDelivery> running = new LinkedHashMap<>();
        private final Map<QueueTarget, Integer> runningByTarget = new HashMap<>();
        private long lastDelivery;

        Stream(long id, TriggerSubscription subscription) {
            this.id = id;
            this.subscription = subscription;
        }

        long instance() {
            return subscription.instance() == 0 ? id : subscription.instance();
        }

        TriggerDelivery start(Trigger trigger, Instant now, Set<Long> declinedBy) {
            TriggerDelivery delivery = new TriggerDelivery(id, ++lastDelivery, trigger, now, declinedBy);
            running.put(delivery.id(), delivery);
            runningByTarget.merge(trigger.target(), 1, Integer::sum);
            return delivery;
        }

        @Nullable TriggerDelivery end(long deliveryId) {
            TriggerDelivery delivery = running.remove(deliveryId);
            if (delivery != null) {
                runningByTarget.merge(delivery.trigger().target(), -1, Integer::sum);
            }
            return delivery;
        }
    }

    private static final class Target {
        private final QueueTarget name;
        private final TargetQueue queue = new TargetQueue();
        private final List<Stream> streams = new ArrayList<>();
        private final Throttle throttle = new Throttle();
        private int next;
        private boolean hasParked;

        /** With so few triggers, parked ones are claimed again. */
        private int resumeSize;

        Target(QueueTarget name) {
            this.name = name;
        }

        Stream nextStream() {
            next = next < streams.size() ? next : 0;
            Stream chosen = streams.get(next++);
            if (streams.size() == 1 || !name.isOfMethod()) {
                return chosen;
            }
            // An instance runs only a few jobs of a method at a time, so in turn they could wait there while another
            // one is idle.
            Map<Long, Integer> load = new HashMap<>();
            streams.forEach(stream ->
                    load.merge(stream.instance(), stream.runningByTarget.getOrDefault(name, 0), Integer::sum));
            for (Stream other : streams) {
                if (load.getOrDefault(other.instance(), 0) < load.getOrDefault(chosen.instance(), 0)) {
                    chosen = other;
                }
            }
            return chosen;
        }
    }

    /**
     * @param maxBytes the memory for the triggers of all targets
     * @param time the time when triggers begin
     */
    public TriggerDispatcher(long maxBytes, TimeSource time) {
        this.maxBytes = maxBytes;
        this.time = time;
    }

    /**
     * An application has opened a stream.
     *
     * @param id unique for this object
     */
    public List<Effect> connect(long id, TriggerSubscription subscription) {
        Stream stream = new Stream(id, subscription);
        streams.put(id, stream);
        return subscribe(stream);
    }

    /** A stream accepts other targets from now on. Its running triggers go on. */
    public List<Effect> change(long id, TriggerSubscription subscription) {
        Stream stream = streams.get(id);
        if (stream == null) {
            return List.of();
        }
        if (subscription.differsOnlyInOffers(stream.subscription)) {
            // Capacities change often, and must not cause a claim for each target.
            stream.subscription = subscription;
            return List.of();
        }
        List<Target> previous = subscriptionTargets(stream);
        previous.forEach(target -> target.streams.remove(stream));
        stream.subscription = subscription;
        List<Effect> effects = subscribe(stream);
        previous.forEach(target -> startWaiting(target, effects));
        return effects;
    }

    private List<Effect> subscribe(Stream stream) {
        List<Effect> effects = new ArrayList<>();
        TriggerSubscription subscription = stream.subscription;
        for (QueueTarget name : subscription.targets()) {
            Target target = targets.computeIfAbsent(name, Target::new);
            target.streams.add(stream);
            if (target.streams.size() == 1) {
                applyLimits(target);
            }
            effects.add(new ClaimParked(name));
        }
        updateLimits(subscription, effects);
        return effects;
    }

    /** A stream has ended. Its triggers count as not delivered. */
    public List<Effect> disconnect(long id) {
        Stream stream = streams.remove(id);
        if (stream == null) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        subscriptionTargets(stream).forEach(target -> target.streams.remove(stream));
        List<TriggerDelivery> interrupted = new ArrayList<>(stream.running.values());
        interrupted.forEach(delivery -> end(delivery.trigger()));
        for (int i = interrupted.size() - 1; i >= 0; i--) {
            Trigger trigger = interrupted.get(i).trigger();
            target(trigger).queue.addFirst(trigger);
        }
        updateLimits(stream.subscription, effects);
        subscriptionTargets(stream).forEach(target -> startWaiting(target, effects));
        return effects;
    }

    /** This replica has claimed triggers. */
    public List<Effect> trigger(Collection<Trigger> claimed) {
        List<Effect> effects = new ArrayList<>(claimed.size());
        long bytes = 0;
        for (Target target : targets.values()) {
            bytes += target.queue.bytes();
        }
        for (Trigger trigger : claimed) {
            Target target = targets.get(trigger.target());
            if (target == null) {
                effects.add(new Park(trigger));
            } else if (target.queue.size() >= (bytes < maxBytes ? MAX_CLAIMED : MIN_CLAIMED)) {
                target.hasParked = true;
                target.resumeSize = target.queue.size() / 2;
                effects.add(new Park(trigger));
            } else {
                target.queue.add(trigger);
                bytes += trigger.bytes();
                int before = effects.size();
                startWaiting(target, effects);
                if (effects.size() == before && target.throttle.allows(time.now())) {
                    effects.add(new Throttled(target.name, target.queue.limitOf(trigger)));
                }
            }
        }
        return effects;
    }

    /** An application has returned a result. Unknown ones have no effect: the trigger may run elsewhere by now. */
    public List<Effect> finish(long stream, long id, TriggerOutcome outcome) {
        TriggerDelivery offered = outcome.mayLackHandler() ? offerToAnother(stream, id) : null;
        if (offered != null) {
            return List.of(new Send(offered));
        }
        TriggerDelivery delivery = remove(stream, id);
        if (delivery == null) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        effects.add(new Finish(delivery, outcome));
        Target target = target(delivery.trigger());
        target.throttle.ended(outcome, time.now());
        startWaiting(target, effects);
        return effects;
    }

    /** Moves a running trigger to an instance that has not declined it; null if there is none. It keeps its place within the limits. */
    private @Nullable TriggerDelivery offerToAnother(long from, long id) {
        Stream decliner = streams.get(from);
        TriggerDelivery declined = decliner == null ? null : decliner.running.get(id);
        // Each stream would pass a reminder on to the same host.
        if (decliner == null
                || declined == null
                || declined.trigger().job().getMetadata().getTarget().hasActor()) {
            return null;
        }
        Set<Long> declinedBy = new HashSet<>(declined.declinedBy());
        declinedBy.add(decliner.instance());
        Target target = target(declined.trigger());
        List<Stream> candidates = target.streams.stream()
                .filter(stream -> !declinedBy.contains(stream.instance()))
                .toList();
        if (candidates.isEmpty()) {
            return null;
        }
        decliner.end(id);
        // By the id, so that the instances with the handler share the work.
        Stream next = candidates.get(Math.floorMod(id, candidates.size()));
        return next.start(declined.trigger(), time.now(), declinedBy);
    }

    /** Time has passed, so throttled triggers may start. Must be called about once a second while some wait. */
    public List<Effect> tick() {
        List<Effect> effects = new ArrayList<>();
        List.copyOf(targets.values()).forEach(target -> startWaiting(target, effects));
        return effects;
    }

    /** A trigger was not sent, because its job has been deleted or replaced. */
    public List<Effect> drop(TriggerDelivery unsent) {
        if (remove(unsent.stream(), unsent.id()) == null) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        startWaiting(target(unsent.trigger()), effects);
        return effects;
    }

    /** Whether a trigger still runs on its stream. */
    public boolean isRunning(TriggerDelivery delivery) {
        Stream stream = streams.get(delivery.stream());
        return stream != null && stream.running.containsKey(delivery.id());
    }

    /** Forgets all triggers, which belong to other replicas now. The streams stay. */
    public void forgetTriggers() {
        for (Stream stream : streams.values()) {
            stream.running.values().forEach(delivery -> end(delivery.trigger()));
            stream.running.clear();
            stream.runningByTarget.clear();
        }
        targets.values().forEach(target -> target.queue.clear());
    }

    /**
     * The replicas have changed, which share the concurrency limits.
     *
     * @param count how many there are
     * @param index the position of this one, from 0
     */
    public List<Effect> share(int count, int index) {
        replicas = Math.max(1, count);
        ownIndex = index;
        List<Effect> effects = new ArrayList<>();
        for (Target target : List.copyOf(targets.values())) {
            applyLimits(target);
            startWaiting(target, effects);
        }
        return effects;
    }

    /** Whether parked triggers of a target can be delivered now. */
    public boolean accepts(QueueTarget name) {
        Target target = targets.get(name);
        return target != null && !target.streams.isEmpty() && !target.hasParked;
    }

    /** The number of open streams. */
    public int streams() {
        return streams.size();
    }

    /** How much the concurrency limits are used. */
    public List<LimitUsage> limitUsage() {
        return targets.values().stream()
                .flatMap(target -> target.queue.usage(target.name).stream())
                .toList();
    }

    /** The number of triggers that wait or run here. */
    public int claimed() {
        return targets.values().stream().mapToInt(target -> target.queue.size()).sum();
    }

    /** The same for one target. */
    int claimed(QueueTarget name) {
        Target target = targets.get(name);
        return target == null ? 0 : target.queue.size();
    }

    /** What each instance accepts. */
    Collection<TriggerSubscription> subscriptions() {
        Map<Long, TriggerSubscription> latest = new LinkedHashMap<>();
        streams.values().forEach(stream -> latest.put(stream.instance(), stream.subscription));
        return latest.values();
    }

    /** Whether a trigger waits for a limit or a throttle. */
    boolean hasWaiting() {
        return targets.values().stream().anyMatch(target -> target.queue.hasWaiting());
    }

    /** How many of the triggers of a target that wait or run here have each concurrency key. */
    Map<String, Integer> claimedByKey(QueueTarget name) {
        Target target = targets.get(name);
        return target == null ? Map.of() : target.queue.sizeByKey();
    }

    /** The triggers that wait or run here. */
    List<Trigger> triggers() {
        List<Trigger> all = new ArrayList<>();
        targets.values().forEach(target -> target.queue.waiting().forEach(all::add));
        streams.values().forEach(stream -> stream.running.values().forEach(delivery -> all.add(delivery.trigger())));
        return all;
    }

    private @Nullable TriggerDelivery remove(long id, long deliveryId) {
        Stream stream = streams.get(id);
        TriggerDelivery delivery = stream == null ? null : stream.end(deliveryId);
        if (delivery != null) {
            end(delivery.trigger());
        }
        return delivery;
    }

    private void end(Trigger trigger) {
        target(trigger).queue.end(trigger);
    }

    private Target target(Trigger trigger) {
        return targets.computeIfAbsent(trigger.target(), Target::new);
    }

    private List<Target> subscriptionTargets(Stream stream) {
        return stream.subscription.targets().stream()
                .map(name -> targets.computeIfAbsent(name, Target::new))
                .toList();
    }

    private void startWaiting(Target target, List<Effect> effects) {
        if (target.streams.isEmpty()) {
            target.queue.clear().forEach(trigger -> effects.add(new Park(trigger)));
            if (target.queue.size() == 0) {
                targets.remove(target.name);
            }
            return;
        }
        Instant now = time.now();
        while (target.throttle.allows(now)) {
            Trigger next = target.queue.start();
            if (next == null) {
                break;
            }
            target.throttle.started(now);
            effects.add(new Send(target.nextStream().start(next, now, Set.of())));
        }
        if (target.hasParked && target.queue.size() <= target.resumeSize) {
            target.hasParked = false;
            effects.add(new ClaimParked(target.name));
        }
    }

    /** Applies the limits that an opened or closed stream may have changed. */
    private void updateLimits(TriggerSubscription changed, List<Effect> effects) {
        Set<QueueTarget> names = new HashSet<>();
        changed.limits().forEach(limit -> names.add(limit.target()));
        for (QueueTarget name : names) {
            Target target = targets.get(name);
            if (target != null) {
                applyLimits(target);
                startWaiting(target, effects);
            }
        }
    }

    private void applyLimits(Target target) {
        int all = TargetQueue.UNLIMITED;
        Map<String, Integer> byKey = new HashMap<>();
        for (Stream stream : streams.values()) {
            for (Limit limit : stream.subscription.limits()) {
                if (limit.target().equals(target.name)) {
                    if (limit.concurrencyKey().isEmpty()) {
                        all = limit.isShared() ? ownShare(limit.max()) : limit.max();
                    } else {
                        byKey.put(limit.concurrencyKey(), ownShare(limit.max()));
                    }
                }
            }
        }
        target.queue.limit(all, byKey);
    }

    /** At least 1, so that no trigger waits forever; the sum can then exceed a limit below the number of replicas. */
    private int ownShare(int limit) {
        int share = limit / replicas + (ownIndex < limit % replicas ? 1 : 0);
        return Math.max(1, share);
    }
}
