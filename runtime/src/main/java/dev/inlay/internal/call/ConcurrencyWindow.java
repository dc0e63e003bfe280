package dev.inlay.internal.call;

/**
 * How many calls of a method may run. Nobody knows beforehand whether they need connections, so the window begins with what the pool can
 * serve, grows while it is full, and shrinks by the threads that wait. Pure; only {@link #size} is thread-safe.
 */
final class ConcurrencyWindow {

    private final int max;
    private volatile int size;
    private boolean wasFull;

    ConcurrencyWindow(int initial, int max) {
        this.max = max;
        this.size = Math.min(initial, max);
    }

    int size() {
        return size;
    }

    void started(int running) {
        wasFull |= running >= size;
    }

    /**
     * Ends a period, and returns whether the size has changed.
     *
     * @param min so many calls go on, however busy the pool is
     */
    boolean adjust(int running, int waitingThreads, int min) {
        int before = size;
        if (waitingThreads > 0 && running > min) {
            size = Math.min(before, Math.max(min, running - waitingThreads));
        } else if ((waitingThreads == 0 || before < min) && (wasFull || running >= before)) {
            size = (int) Math.min(max, (long) before + Math.max(1, before / 4));
        }
        wasFull = false;
        return size != before;
    }
}
