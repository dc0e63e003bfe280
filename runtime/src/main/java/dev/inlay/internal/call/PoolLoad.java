package dev.inlay.internal.call;

/**
 * A connection pool at one moment. What the pool does not tell is 0.
 *
 * @param active the connections that are in use
 */
public record PoolLoad(int size, int active, int waitingThreads) {

    public static final PoolLoad UNKNOWN = new PoolLoad(0, 0, 0);

    /** The connections that background work may still take: the last one is for requests. Negative if some are missing. */
    int spare() {
        return size - 1 - active - waitingThreads;
    }

    public PoolLoad busier(PoolLoad other) {
        if (waitingThreads != other.waitingThreads) {
            return waitingThreads > other.waitingThreads ? this : other;
        }
        return other.active == 0 || (active > 0 && spare() <= other.spare()) ? this : other;
    }
}
