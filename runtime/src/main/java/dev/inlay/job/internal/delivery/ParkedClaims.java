package dev.inlay.job.internal.delivery;

import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.Trigger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Claims parked triggers when their targets are accepted again, one batch at a time. Belongs to the {@link LoopThread}. */
final class ParkedClaims {

    private final JobStore store;
    private final Dispatcher dispatcher;
    private final LostClaims lostClaims;
    private final ClaimAlarm alarm;
    private final LoopThread thread;
    private final Consumer<List<Trigger>> dispatch;
    private final Set<String> targets = new LinkedHashSet<>();
    private boolean isClaiming;
    private boolean isPolling;

    ParkedClaims(
            JobStore store,
            Dispatcher dispatcher,
            LostClaims lostClaims,
            ClaimAlarm alarm,
            LoopThread thread,
            Consumer<List<Trigger>> dispatch) {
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
                        found -> thread.execute(() -> found.forEach(this::claimIfAccepted)),
                        error -> LoopThread.LOG.debug("Parked triggers cannot be read, trying again", error));
    }

    void claimIfAccepted(String target) {
        if (dispatcher.accepts(target)) {
            claim(target);
        }
    }

    void claim(String target) {
        targets.add(target);
        claimNext();
    }

    /** Must be called again after the start, and after a search for lost claims. */
    void claimNext() {
        if (isClaiming || lostClaims.isUnsettled() || !alarm.isRunning() || targets.isEmpty()) {
            return;
        }
        String target = targets.iterator().next();
        targets.remove(target);
        isClaiming = true;
        thread.read(store.claimParked(target, DueClaims.BATCH).doOnError(lostClaims::check), triggers -> {
            isClaiming = false;
            dispatch.accept(triggers);
            if (triggers.size() == DueClaims.BATCH && dispatcher.accepts(target)) {
                targets.add(target);
            }
            claimNext();
        });
    }
}
