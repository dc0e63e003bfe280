package dev.inlay.internal.delivery;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;

/** Keeps callers that wait at the same time from coming back together. For pauses that Reactor's {@code Retry.backoff} does not make. */
public final class Jitter {

    private Jitter() {}

    /** The pause, less a random part of at most this share of it. */
    public static Duration shorten(Duration pause, double share) {
        return shorten(pause, share, ThreadLocalRandom.current().nextLong());
    }

    /** The same, with a part that depends only on the seed. */
    public static Duration shorten(Duration pause, double share, long seed) {
        return pause.minusNanos(new SplittableRandom(seed).nextLong((long) (pause.toNanos() * share) + 1));
    }
}
