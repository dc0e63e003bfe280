package dev.inlay.internal.call;

/**
 * How many calls of a method may run. Nobody knows beforehand whether they need connections, so the window begins with what the pool can
 * serve, grows while it is full and the pool has room, and shrinks by what is missing. Pure; only {@link #size} is thread-safe.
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
     * @param room how many more calls the pool can serve; negative if there are too many
     * @param min so many calls go on, however busy the pool is
     */
    boolean adjust(int running, int room, int min) {
        int before = size;
        if (room < 0 && running > min) {
            size = Math.min(before, Math.max(min, running + room));
        } else if ((room > 0 || before < min) && (wasFull || running >= before)) {
            size = (int) Math.min(max, (long) before + Math.max(1, Math.min(room, before / 4)));
        }
        wasFull = false;
        return size != before;
    }
}
