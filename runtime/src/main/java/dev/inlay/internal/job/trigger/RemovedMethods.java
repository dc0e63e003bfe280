package dev.inlay.internal.job.trigger;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the queues of methods that no instance has any more, because a deployment has renamed or removed them. Another method or a route
 * may handle their jobs now. A replica that knows a method with a lasting backlog says so in a document, because during a deployment the
 * others may not know it. Belongs to the {@link LoopThread}.
 */
final class RemovedMethods {

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final MethodQueues methods;
    private final LoopThread thread;
    private final TimeSource time;
    private final RateLimit warnings;
    private final RateLimit workerWarnings;
    private final Map<QueueTarget, Instant> nextChecks = new HashMap<>();
    private boolean isOnlyReplica;

    RemovedMethods(
            JobStore store, TriggerDispatcher dispatcher, MethodQueues methods, LoopThread thread, TimeSource time) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.methods = methods;
        this.thread = thread;
        this.time = time;
        this.warnings = new RateLimit(TIMEOUT, time);
        this.workerWarnings = new RateLimit(WARNING_INTERVAL, time);
    }

    void setReplicas(int count) {
        isOnlyReplica = count == 1;
    }

    /**
     * @param backlogs the targets of the methods that have parked triggers
     * @param reroute claims some triggers of a method that is gone
     */
    void check(List<QueueTarget> backlogs, Consumer<QueueTarget> reroute) {
        Instant now = time.now();
        nextChecks.keySet().retainAll(Set.copyOf(backlogs));
        for (QueueTarget target : backlogs) {
            boolean isOffered = methods.isOffered(target);
            if (now.isBefore(
                    nextChecks.computeIfAbsent(target, first -> now.plus(isOffered ? RENEWAL_INTERVAL : TIMEOUT)))) {
                continue;
            }
            nextChecks.put(target, now.plus(RENEWAL_INTERVAL));
            String key = SchedulerDocuments.SEEN + target.text();
            if (isOffered) {
                warnWithoutWorker(target);
                store.documents()
                        .write(key, null, now.toString(), now.plus(TIMEOUT))
                        .onErrorComplete()
                        .subscribe();
            } else if (dispatcher.accepts(target.asMethod().app())) {
                store.documents()
                        .get(key)
                        .map(Instant::parse)
                        .defaultIfEmpty(Instant.EPOCH)
                        .filter(seen -> seen.plus(TIMEOUT).isBefore(now))
                        .onErrorComplete()
                        .subscribe(seen -> thread.execute(() -> {
                            nextChecks.put(target, now);
                            reroute.accept(target);
                        }));
            }
        }
    }

    private void warnWithoutWorker(QueueTarget target) {
        if (isOnlyReplica && !methods.hasCapacity(target) && workerWarnings.tryAcquire()) {
            LoopThread.LOG.warn(
                    "Jobs of the method '{}' are due, but no instance of {} runs that method (cure: unless it has an initial delay, start a worker with the same spring.application.name, or check inlay.jobs.include and inlay.jobs.exclude)",
                    target.asMethod().name(),
                    target.owner());
        }
    }

    /**
     * A task names its method, so it waits for that one however long it takes.
     *
     * @param isFromQueue whether the trigger was parked before. Until {@link #check} claims it again, another replica may have its method
     */
    void parking(Trigger trigger, boolean isFromQueue) {
        QueueTarget target = trigger.target();
        if (!dispatcher.accepts(target.asMethod().app())) {
            return;
        } else if (methods.isOffered(target)) {
            warnIfStranded(trigger);
            return;
        } else if (!isFromQueue && !store.isLocal()) {
            return;
        }
        nextChecks.put(target, time.now().plus(WARNING_INTERVAL));
        if (warnings.tryAcquire()) {
            String method = target.asMethod().name();
            LoopThread.LOG.warn(
                    "Background tasks of {} wait for an instance that has the method '{}' (cure: if it was renamed, add @Durable(formerNames = \"{}\"); if it was removed, call JobClient.deleteAll(\"{}{}:\"))",
                    target.owner(),
                    method,
                    method,
                    TaskNames.PREFIX,
                    method);
        }
    }

    /** A local store is not polled, and no worker can read it. The job of a {@code @Scheduled} method may just await its initial delay. */
    private void warnIfStranded(Trigger trigger) {
        QueueTarget target = trigger.target();
        if (store.isLocal()
                && !methods.hasCapacity(target)
                && (target.asMethod().isJob()
                        || TaskNames.methodOf(trigger.job().getName()) != null)
                && workerWarnings.tryAcquire()) {
            LoopThread.LOG.warn(
                    "Jobs of the method '{}' are due, but this instance does not run that method, and shares its jobs with no other (cure: form a cluster with a worker, or check inlay.jobs.include and inlay.jobs.exclude)",
                    target.asMethod().name());
        }
    }
}
