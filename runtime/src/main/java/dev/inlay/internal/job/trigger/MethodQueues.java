package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.JobNameTable;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Gives each job method a queue in the store. A due job is parked there unless an instance has room for it, and is claimed when one has.
 * So a backlog needs no memory, all instances share it, and it delays no other method.
 *
 * <p>Belongs to the {@link LoopThread}, apart from {@link #route}.
 */
final class MethodQueues {

    private final TriggerDispatcher dispatcher;
    private final Pauses pauses;
    private final ConcurrencyPermits permits;
    private final TimeSource time;
    private final Consumer<QueueTarget> claim;
    private final Map<QueueTarget, MethodQueue> queues = new HashMap<>();

    /** By the target of an application, the targets of its jobs. */
    private volatile Map<QueueTarget, JobNameTable<QueueTarget>> routes = Map.of();

    /** @param claim asks for a claim for a target, which calls {@link #beginClaim} in its turn */
    MethodQueues(
            TriggerDispatcher dispatcher,
            Pauses pauses,
            ConcurrencyPermits permits,
            TimeSource time,
            Consumer<QueueTarget> claim) {
        this.dispatcher = dispatcher;
        this.pauses = pauses;
        this.permits = permits;
        this.time = time;
        this.claim = claim;
    }

    void streamsChanged() {
        Map<QueueTarget, List<MethodOffer>> offers = new HashMap<>();
        Map<QueueTarget, JobNameTable<QueueTarget>> next = new HashMap<>();
        for (TriggerSubscription subscription : dispatcher.subscriptions()) {
            subscription.methods().forEach((target, offer) -> {
                offers.computeIfAbsent(target, absent -> new ArrayList<>()).add(offer);
                queues.computeIfAbsent(target, absent -> new MethodQueue());
                JobNameTable<QueueTarget> ofApp =
                        next.computeIfAbsent(target.asMethod().app(), absent -> new JobNameTable<>());
                offer.jobs().forEach(pattern -> ofApp.putForPattern(pattern, target));
            });
        }
        routes = next;
        queues.forEach((target, queue) -> queue.setOffers(offers.getOrDefault(target, List.of())));
        refillAll();
    }

    /** The trigger with the target of its method, or unchanged if it has none. */
    Trigger route(Trigger trigger) {
        if (trigger.target() instanceof QueueTarget.ActorType) {
            return trigger;
        }
        QueueTarget.Application app = trigger.application();
        String ofTask = TaskNames.methodOf(trigger.job().getName());
        if (ofTask != null) {
            return trigger.withTarget(app.taskMethod(ofTask));
        }
        JobNameTable<QueueTarget> ofApp = routes.get(app);
        QueueTarget target = ofApp == null ? null : ofApp.get(trigger.job().getName());
        return trigger.withTarget(target == null ? app : target);
    }

    /** Whether a connected instance has the method, even if it does not run its jobs. */
    boolean isOffered(QueueTarget target) {
        MethodQueue queue = queues.get(target);
        return queue != null && queue.isOffered();
    }

    /**
     * Whether a claimed trigger may be delivered. Otherwise it is to be parked.
     *
     * @param isFromQueue whether it was claimed from the queue of this method. Others must not overtake that queue
     */
    boolean admits(QueueTarget target, boolean isFromQueue) {
        MethodQueue queue = queues.get(target);
        if (queue == null || pauses.hasMethod(target)) {
            return false;
        }
        // The window may have shrunk during the claim.
        return isFromQueue
                ? queue.concurrency() == 0 || room(target, queue) > 0
                : !queue.hasBacklog() && room(target, queue) > 0;
    }

    boolean hasCapacity(QueueTarget target) {
        MethodQueue queue = queues.get(target);
        return queue != null && queue.capacity() > 0;
    }

    private int room(QueueTarget target, MethodQueue queue) {
        int window = pauses.hasMethod(target) || !dispatcher.accepts(target) ? 0 : queue.window(time.nanoTime());
        int limit = queue.concurrency() == 0 ? window : Math.min(window, permits.held(target));
        return limit - inUse(target, queue);
    }

    private int inUse(QueueTarget target, MethodQueue queue) {
        return dispatcher.claimed(target) + queue.claiming();
    }

    /** @param parkedFor the target of a method, or of one of its concurrency keys */
    void backlogGrew(QueueTarget parkedFor) {
        QueueTarget target = parkedFor.withoutKey();
        MethodQueue queue = queues.get(target);
        if (queue == null) {
            return;
        }
        if (parkedFor instanceof QueueTarget.Key) {
            queue.keysChanged();
        } else {
            queue.backlogGrew();
        }
        refill(target);
    }

    /** A claimed trigger has left this replica, so the next task with its concurrency key may start. */
    void left(Trigger trigger) {
        if (trigger.isLimitedByKey()) {
            backlogGrew(trigger.queueTarget());
        }
    }

    /** The limit for each concurrency key if the claim that has begun is for tasks with one, and otherwise 0. */
    int limitPerKeyOfClaim(QueueTarget target) {
        MethodQueue queue = queues.get(target);
        return queue != null && queue.claimsByKey() ? queue.concurrencyPerKey() : 0;
    }

    /** Returns how many triggers to claim. Unless that is 0, {@link #endClaim} must follow. */
    int beginClaim(QueueTarget target) {
        MethodQueue queue = queues.get(target);
        int limit = queue == null || !queue.hasBacklog() ? 0 : Math.min(DueClaims.BATCH, room(target, queue));
        if (queue == null || limit <= 0) {
            return 0;
        }
        queue.claimBegan(limit);
        return limit;
    }

    void endClaim(QueueTarget target, int count) {
        MethodQueue queue = queues.get(target);
        if (queue != null) {
            queue.claimEnded(count);
        }
    }

    void runEnded(QueueTarget target, TriggerOutcome outcome) {
        MethodQueue queue = queues.get(target);
        if (queue != null) {
            queue.runEnded(outcome, time.nanoTime());
            refill(target);
        }
    }

    /** Takes or returns permits, and claims what there is room for. */
    void refill(QueueTarget target) {
        MethodQueue queue = queues.get(target);
        if (queue == null) {
            return;
        }
        int inUse = inUse(target, queue);
        int wanted = queue.hasBacklog() && !pauses.hasMethod(target) ? Math.max(inUse, queue.capacity()) : inUse;
        permits.want(target, Math.min(wanted, queue.concurrency()), queue.concurrency(), () -> refill(target));
        if (queue.hasBacklog() && room(target, queue) > 0) {
            claim.accept(target);
        } else if (!queue.isOffered() && inUse == 0 && !permits.has(target)) {
            queues.remove(target);
        }
    }

    void refillAll() {
        List.copyOf(queues.keySet()).forEach(this::refill);
    }
}
