package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.PermanentFailure;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and when a failed initialization is repeated within the init timeout. A refused login is repeated only a few times,
 * because servers log each one and may lock the account. Used by one attempt at a time.
 */
final class InitAttempts {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration FIRST_LOGIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_LOGIN_PAUSE = Duration.ofSeconds(5);

    /** The last login begins this long before the limit, so that its answer arrives in time. */
    private static final Duration LAST_LOGIN = Duration.ofMillis(500);

    private final Duration initTimeout;
    private final Duration loginLimit;
    private final TimeSource time;
    private final long startedNanos;
    private volatile Duration pause = FIRST_PAUSE;
    private volatile Duration loginPause = FIRST_LOGIN_PAUSE;
    private volatile Duration limit;

    InitAttempts(ComponentManifest component, TimeSource time) {
        this.initTimeout = component.initTimeout();
        boolean isClusterDefault = component.source().equals(ClusterDefaults.SOURCE)
                && initTimeout.compareTo(ClusterDefaults.INIT_TIMEOUT) <= 0;
        this.loginLimit = isClusterDefault ? ClusterDefaults.LOGIN_LIMIT : initTimeout;
        this.time = time;
        this.startedNanos = time.nanoTime();
        this.limit = initTimeout;
    }

    /** The time from the first attempt after which there is no other one. */
    Duration limit() {
        return limit;
    }

    /** The pause before the next attempt; null if there is none. */
    @Nullable Duration pauseAfter(Throwable failure) {
        if (failure instanceof PermanentFailure known && known.isPermanent()) {
            return null;
        }
        if (LoginRefusedException.isCauseOf(failure)) {
            return pauseAfterRefusal();
        }
        // A server that restarts after its init scripts gets the whole time again.
        limit = initTimeout;
        loginPause = FIRST_LOGIN_PAUSE;
        Duration next = pause;
        pause = shorter(next.multipliedBy(2), LONGEST_PAUSE);
        return next;
    }

    private @Nullable Duration pauseAfterRefusal() {
        Duration elapsed = time.since(startedNanos);
        Duration end = shorter(limit, elapsed.plus(loginLimit));
        limit = end;
        Duration untilLastLogin = end.minus(LAST_LOGIN).minus(elapsed);
        if (untilLastLogin.compareTo(FIRST_PAUSE) < 0) {
            return null;
        }
        Duration next = loginPause;
        loginPause = shorter(next.multipliedBy(2), LONGEST_LOGIN_PAUSE);
        return shorter(next, untilLastLogin);
    }

    private static Duration shorter(Duration one, Duration other) {
        return Collections.min(List.of(one, other));
    }
}
