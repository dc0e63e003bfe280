package dev.inlay.internal.placement;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Answers where actors are by the latest {@link PlacementView}, and lets callers wait for the next one. The epoch changes after the
 * view, and before anybody acts on it. Thread-safe.
 */
public final class PlacementDirectory {

    private final AtomicReference<Sinks.Empty<Void>> change = new AtomicReference<>(Sinks.empty());
    private final AtomicInteger epoch = new AtomicInteger();
    private volatile PlacementView view = PlacementView.UNKNOWN;

    /** The latest view as the service has sent it. Guarded by this, like {@link #absent}. */
    private PlacementView received = PlacementView.UNKNOWN;

    private AbsentHosts absent = AbsentHosts.NONE;

    public PlacementView view() {
        return view;
    }

    int epoch() {
        return epoch.get();
    }

    public void replace(PlacementView next) {
        synchronized (this) {
            received = next;
            absent = absent.except(next.tables());
            view = absent.holdIn(next);
        }
        changed();
    }

    /** Withdraws the view, and holds the actors of its hosts in the next views until these have the hosts again. */
    public void awaitHostsAfterRestart() {
        synchronized (this) {
            if (absent.hosts().isEmpty()) {
                absent = AbsentHosts.of(received.tables());
            }
            received = PlacementView.UNKNOWN;
            view = received;
        }
        changed();
    }

    /** Releases the actors of hosts that have not returned. */
    public void forgetAbsentHosts() {
        synchronized (this) {
            if (absent.hosts().isEmpty()) {
                return;
            }
            absent = AbsentHosts.NONE;
            view = received;
        }
        changed();
    }

    private void changed() {
        epoch.incrementAndGet();
        change.getAndSet(Sinks.empty()).tryEmitEmpty();
    }

    Mono<Void> nextChange() {
        return Objects.requireNonNull(change.get()).asMono();
    }

    @Nullable ActorLocation find(String type, String id) {
        return view.find(type, id);
    }

    /** Waits while the location is not known; empty if no host has the type. */
    Mono<ActorLocation> locate(String type, String id) {
        return Mono.defer(() -> {
            Mono<Void> next = nextChange();
            PlacementView now = view;
            return now.mustWait(type, id)
                    ? next.then(locate(type, id))
                    : Mono.justOrEmpty(now.tables().find(type, id));
        });
    }
}
