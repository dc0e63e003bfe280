package dev.inlay.internal.actor;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Removes the fences of deactivated actors without state, and renews those of active actors. Thread-safe. */
public final class FenceUpkeep {

    /** A slow store must not delay actors that move. A fence that is not removed expires. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofMillis(500);

    private final ActiveActors active;
    private final ActorStates states;
    private final TimeSource time;
    private final Disposable.Swap renewals = Disposables.swap();

    public FenceUpkeep(ActiveActors active, ActorStates states, TimeSource time) {
        this.active = active;
        this.states = states;
        this.time = time;
    }

    public void start() {
        active.afterDeactivation(
                ended -> states.release(ended).timeout(RELEASE_TIMEOUT, Mono.empty(), time.scheduler()));
        renewals.update(Mono.delay(ActorStates.RENEWAL_INTERVAL, time.detachedScheduler())
                .flatMap(due -> states.renew(active.all()))
                .repeat()
                .subscribe());
    }

    public void close() {
        renewals.dispose();
    }
}
