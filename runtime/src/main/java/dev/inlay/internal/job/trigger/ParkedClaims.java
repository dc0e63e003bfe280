package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Claims parked triggers when their targets are accepted again, one batch at a time. Belongs to the {@link LoopThread}. */
final class ParkedClaims {

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final LostClaims lostClaims;
    private final ClaimAlarm alarm;
    private final LoopThread thread;
    private final MethodQueues methods;
    private final ConcurrencyKeys keys;
    private final RemovedMethods removed;
    private final BiConsumer<List<Trigger>, @Nullable QueueTarget> dispatch;
    private final Set<QueueTarget> rerouted = new HashSet<>();
    private final Set<QueueTarget> targets = new LinkedHashSet<>();
    private boolean isClaiming;
    private boolean isPolling;

    /** @param dispatch gets the triggers, and the target for which they were parked */
    ParkedClaims(
            JobStore store,
            TriggerDispatcher dispatcher,
            LostClaims lostClaims,
            ClaimAlarm alarm,
            LoopThread thread,
            MethodQueues methods,
            ConcurrencyKeys keys,
            RemovedMethods removed,
            BiConsumer<List<Trigger>, @Nullable QueueTarget> dispatch) {
        this.methods = methods;
        this.keys = keys;
        this.removed = removed;
        this.store = store;
        this.dispatcher = dispatcher;
        this.lostClaims = lostClaims;
        this.alarm = alarm;
        this.thread = thread;
        this.dispatch = dispatch;
    }

    boolean isClaiming() {
        return isClaiming;
    }

    /** Another replica may have parked triggers that an application accepts which is only connected to this one. */
    void poll() {
        // While the database is silent, the polls would pile up in front of the other reads.
        if (isPolling) {
            return;
        }
        isPolling = true;
        store.parkedTargets()
                .doOnTerminate(() -> thread.execute(() -> isPolling = false))
                .subscribe(
                        found -> thread.execute(() -> polled(found)),
                        error -> LoopThread.LOG.debug("Parked triggers cannot be read, trying again", error));
    }

    private void polled(List<QueueTarget> found) {
        found.forEach(this::claimIfAccepted);
        removed.check(
                found.stream()
                        .filter(QueueTarget::isOfMethod)
                        .map(QueueTarget::withoutKey)
                        .distinct()
                        .toList(),
                target -> {
                    rerouted.add(target);
                    claim(target);
                });
    }

    void claimIfAccepted(QueueTarget target) {
        if (target.isOfMethod()) {
            methods.backlogGrew(target);
        } else if (dispatcher.accepts(target)) {
            claim(target);
        }
    }

    void claim(QueueTarget target) {
        targets.add(target);
        claimNext();
    }

    /** Must be called again after the start, and after a search for lost claims. */
    void claimNext() {
        while (!isClaiming && !lostClaims.isUnsettled() && alarm.isRunning() && !targets.isEmpty()) {
            QueueTarget target = targets.iterator().next();
            targets.remove(target);
            boolean isMetered = target.isOfMethod() && !rerouted.remove(target);
            int limit = isMetered ? methods.beginClaim(target) : DueClaims.BATCH;
            int limitPerKey = isMetered && limit > 0 ? methods.limitPerKeyOfClaim(target) : 0;
            if (limitPerKey > 0) {
                claimByKey(target, limit, limitPerKey);
            } else if (limit > 0) {
                claimBatch(target, limit, isMetered);
            }
        }
    }

    /** @param isMetered whether {@link MethodQueues} has chosen the limit */
    private void claimBatch(QueueTarget target, int limit, boolean isMetered) {
        isClaiming = true;
        thread.read(store.claimParked(target, limit).doOnError(lostClaims::check), triggers -> {
            if (isMetered) {
                methods.endClaim(target, triggers.size());
            }
            dispatch.accept(triggers, target);
            if (isMetered) {
                methods.refill(target);
            } else if (triggers.size() == limit && dispatcher.accepts(target)) {
                targets.add(target);
            }
            claimEnded();
        });
    }

    private void claimByKey(QueueTarget target, int limit, int limitPerKey) {
        isClaiming = true;
        // After a failure, the claims for some of the keys may have succeeded.
        thread.read(keys.claim(target, limit, limitPerKey).doOnError(error -> lostClaims.suspect()), claimed -> {
            methods.endClaim(target, claimed.triggers().size());
            QueueTarget anyKey = target.asMethod().withAnyKey();
            dispatch.accept(claimed.triggers(), keys.isValid(claimed) ? anyKey : null);
            keys.claimEnded(target, claimed);
            if (claimed.mayHaveMore()) {
                methods.backlogGrew(anyKey);
            } else {
                methods.refill(target);
            }
            claimEnded();
        });
    }

    private void claimEnded() {
        isClaiming = false;
        if (lostClaims.isSearchDue()) {
            // Under a lasting backlog, one claim follows the other and would leave no turn to the search.
            lostClaims.suspect();
            alarm.wakeNow();
        }
        claimNext();
    }
}
