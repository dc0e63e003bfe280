package dev.inlay.internal.time;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.publisher.Mono;

/** Keeps a session with a service open, as a stream of messages. */
public final class Sessions {

    private static final Duration STABLE = Duration.ofSeconds(10);

    private Sessions() {}

    /**
     * Opens a session again whenever it has ended or failed. The pause before it doubles as long as sessions end early, up to a
     * limit. Up to half of it is random, so that clients of a service that has restarted do not all return at the same moment.
     *
     * @param session opens the session and ends with it; it logs its failures itself
     * @return never ends; to be cancelled
     */
    public static Mono<Void> keepOpen(Mono<Void> session, Duration firstPause, Duration maxPause, TimeSource time) {
        return Mono.defer(() -> {
            AtomicReference<Duration> pause = new AtomicReference<>(firstPause);
            return Mono.defer(() -> {
                        long start = time.nanoTime();
                        return session.onErrorComplete().then(Mono.defer(() -> {
                            if (isStable(time.since(start))) {
                                pause.set(firstPause);
                            }
                            Duration current = pause.getAndUpdate(last -> shorter(last.multipliedBy(2), maxPause));
                            return Mono.delay(randomized(current), time.scheduler());
                        }));
                    })
                    .repeat()
                    .then();
        });
    }

    /** Whether a session lasted so long that its end is something new, and not the failure of an attempt. */
    public static boolean isStable(Duration duration) {
        return duration.compareTo(STABLE) > 0;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static Duration randomized(Duration pause) {
        long nanos = pause.toNanos();
        return Duration.ofNanos(nanos / 2 + ThreadLocalRandom.current().nextLong(nanos / 2 + 1));
    }
}
