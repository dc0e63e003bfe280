package dev.inlay.internal.call;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.Jitter;
import java.time.Duration;

/** The back-off for work that may be crashing its workers. The jitter separates it from the work that was lost with it. */
public final class Quarantine {

    /** Deployments also take work from its workers. */
    static final int FIRST_LOSS = 5;

    private static final Backoff BACKOFF = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(30), 2);

    private Quarantine() {}

    /** How long work waits that was lost so often. The jitter depends only on the seed. */
    public static Duration after(int losses, long seed) {
        return losses < FIRST_LOSS ? Duration.ZERO : Jitter.shorten(BACKOFF.after(losses - FIRST_LOSS + 1), 0.5, seed);
    }
}
