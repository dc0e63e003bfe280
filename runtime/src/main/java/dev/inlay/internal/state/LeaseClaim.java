package dev.inlay.internal.state;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.state.LeaseToken.State;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The rules by which an instance takes and keeps the {@link LeaseToken} of a store. Each write has the condition that the token is unchanged.
 * The holder keeps replacing the token, and another instance takes one that has not changed for a while, so no clocks are compared.
 *
 * <p>Thread-safe if the calls of {@link #take} and {@link #keep} follow one another.
 */
final class LeaseClaim {

    /** How often the holder looks at its token. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Within this time, an instance that uses the store replaces a foreign token. */
    static final Duration ANSWER_TIME = INTERVAL.multipliedBy(3);

    /** How long a renewal entitles the holder to work. */
    static final Duration VALIDITY = Duration.ofSeconds(10);

    /** Longer than the validity, for the holder's last writes. */
    static final Duration EXPIRY = VALIDITY.plus(INTERVAL);

    enum Outcome {
        HELD,
        /** Another instance is running, and has the lease. */
        TAKEN,
        /** The next attempt may tell. */
        UNDECIDED
    }

    private final String key;
    private final TimeSource time;
    private final String id = RandomIds.uuid();
    private final AtomicLong writes = new AtomicLong();

    private volatile @Nullable Observation observed;

    /** @param isAlive whether the token has replaced another one while this instance was waiting */
    private record Observation(String text, long since, boolean isAlive) {}

    LeaseClaim(AppIdentity app, TimeSource time) {
        this.key = LeaseToken.key(app);
        this.time = time;
    }

    Mono<LeaseToken> read(StateStore store) {
        return Mono.defer(() -> store.get(new StoreGet(key, Consistency.STRONG, Map.of())))
                .map(LeaseToken::of)
                .defaultIfEmpty(LeaseToken.NONE);
    }

    /** @param isLocked whether a {@link ProcessLock} shows that no other instance has the lease */
    Mono<Outcome> take(StateStore store, boolean isLocked) {
        return read(store).flatMap(found -> {
            boolean isFirstLook = observed == null;
            Observation seen = observe(found);
            Duration unchanged = time.since(seen.since());
            boolean isFree = switch (found.state()) {
                case RELEASED -> true;
                // A store that has lost the token may still have a holder.
                case ABSENT -> isFirstLook || isLocked || unchanged.compareTo(EXPIRY) >= 0;
                case HELD -> found.isFrom(id) || isLocked || unchanged.compareTo(EXPIRY) >= 0;
                case ASKED -> unchanged.compareTo(isLocked || !seen.isAlive() ? ANSWER_TIME : EXPIRY) >= 0;
                case PROBE -> false;
            };
            if (isFree) {
                observed = null;
                return replace(store, found, State.HELD).map(isWritten -> isWritten ? Outcome.HELD : Outcome.UNDECIDED);
            }
            Outcome waits = seen.isAlive() ? Outcome.TAKEN : Outcome.UNDECIDED;
            return found.state() == State.PROBE
                    ? replace(store, found, State.ASKED).thenReturn(waits)
                    : Mono.just(waits);
        });
    }

    private Observation observe(LeaseToken found) {
        Observation last = observed;
        if (last == null || !last.text().equals(found.text())) {
            boolean isAlive = last != null && (last.isAlive() || !found.isFrom(id));
            last = new Observation(found.text(), time.nanoTime(), isAlive);
            observed = last;
        }
        return last;
    }

    /**
     * @param isLocked whether a {@link ProcessLock} keeps other instances away, so that the token needs no renewal
     * @param isValid whether it is too early for another instance to have had the lease in between
     */
    Mono<Outcome> keep(StateStore store, boolean isLocked, boolean isValid) {
        return read(store).flatMap(found -> {
            boolean isOwn = found.isFrom(id);
            if (isOwn && isLocked) {
                return Mono.just(Outcome.HELD);
            }
            boolean isLost = switch (found.state()) {
                case HELD, RELEASED -> !isOwn;
                case PROBE, ASKED -> !isValid;
                // What another instance may have stored is gone as well.
                case ABSENT -> false;
            };
            if (isLost) {
                return Mono.just(Outcome.TAKEN);
            }
            return replace(store, found, State.HELD).map(isWritten -> isWritten ? Outcome.HELD : Outcome.UNDECIDED);
        });
    }

    /** Lets another instance take the lease at once. A renewal that is still on its way can get in between, so it tries twice. */
    Mono<Void> release(StateStore store) {
        return read(store)
                .flatMap(found -> found.isFrom(id) && found.state() == State.HELD
                        ? replace(store, found, State.RELEASED)
                        : Mono.just(true))
                .repeat(1)
                .any(Boolean::booleanValue)
                .then();
    }

    private Mono<Boolean> replace(StateStore store, LeaseToken found, State state) {
        return store.set(new StoreSet(
                        key,
                        LeaseToken.encode(id + "/" + writes.incrementAndGet(), state),
                        found.etag(),
                        Concurrency.FIRST_WRITE,
                        Consistency.UNSPECIFIED,
                        null,
                        Map.of()))
                .thenReturn(true)
                .onErrorReturn(EtagMismatchException.class, false);
    }
}
