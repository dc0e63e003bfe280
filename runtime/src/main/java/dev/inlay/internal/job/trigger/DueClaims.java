package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Claims due jobs when the {@link ClaimAlarm} rings, or searches for {@link LostClaims} instead. Belongs to the {@link LoopThread}. */
final class DueClaims {

    static final int BATCH = 500;

    /** Another replica may have stored or returned a job. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A timer does not notice that the clock was changed or the machine has slept. */
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofSeconds(30);

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final LostClaims lostClaims;
    private final ParkedClaims parked;
    private final ClaimAlarm alarm;
    private final LoopThread thread;
    private final TimeSource time;
    private final Consumer<List<Trigger>> dispatch;
    private boolean isFailing;

    DueClaims(
            JobStore store,
            TriggerDispatcher dispatcher,
            LostClaims lostClaims,
            ParkedClaims parked,
            ClaimAlarm alarm,
            LoopThread thread,
            TimeSource time,
            Consumer<List<Trigger>> dispatch) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.lostClaims = lostClaims;
        this.parked = parked;
        this.alarm = alarm;
        this.thread = thread;
        this.time = time;
        this.dispatch = dispatch;
    }

    void claim() {
        if (!parked.isClaiming() && lostClaims.isSearchDue()) {
            search();
            return;
        }
        store.claimDue(time.now(), BATCH)
                .subscribe(
                        claimed -> thread.execute(() -> claimed(claimed.triggers(), nextClaim(claimed.nextDue()))),
                        error -> thread.execute(() -> failed(error)));
    }

    /** No other claim is under way. */
    private void search() {
        lostClaims.beginSearch(dispatcher.triggers());
        store.claimed()
                .subscribe(
                        claimed -> thread.execute(() -> {
                            claimed(lostClaims.endSearch(claimed, dispatcher.triggers()), time.now());
                            parked.claimNext();
                        }),
                        error -> thread.execute(() -> {
                            lostClaims.abortSearch();
                            failed(error);
                        }));
    }

    private void claimed(List<Trigger> triggers, Instant nextClaim) {
        if (isFailing) {
            isFailing = false;
            LoopThread.LOG.info("The database of the scheduler is available again");
        }
        dispatch.accept(triggers);
        alarm.claimEnded(nextClaim);
    }

    private Instant nextClaim(@Nullable Instant nextDue) {
        Instant due = nextDue == null ? Instant.MAX : nextDue;
        // The clock of a test does not jump, and a year would be a million timers.
        if (store.isLocal() && (nextDue == null || time.uncontrolled() != time)) {
            return due;
        }
        Instant latest = time.now().plus(store.isLocal() ? CLOCK_CHECK_INTERVAL : POLL_INTERVAL);
        return due.isAfter(latest) ? latest : due;
    }

    private void failed(Throwable error) {
        lostClaims.check(error);
        if (!isFailing) {
            isFailing = true;
            LoopThread.LOG.error(
                    "Due jobs cannot be read, trying again every {} s: {}",
                    LoopThread.RETRY_DELAY.toSeconds(),
                    error.getMessage());
        }
        alarm.claimEnded(time.now().plus(LoopThread.RETRY_DELAY));
    }
}
