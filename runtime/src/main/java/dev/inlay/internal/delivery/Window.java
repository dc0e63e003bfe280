package dev.inlay.internal.delivery;

import dev.inlay.internal.delivery.Lane.Entry;
import dev.inlay.internal.delivery.Lane.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The events that a subscription holds, and the decision which of them begins next. It has no threads, clock or I/O: it is told
 * what has happened, and {@link #next} says what to do.
 *
 * <p>A key is blocked while one of its events waits for a retry, rests or is stalled. Its events then do not count against the number
 * that is fetched ahead, so that other keys go on. All events count against the bytes.
 *
 * <p>Not thread-safe.
 */
final class Window<E> {

    /** What is assumed for the objects around an event, so that empty events have a limit, too. */
    static final int OVERHEAD = 256;

    /** What is assumed of events before the first one was seen: the default limit of a request. */
    private static final long UNKNOWN_SIZE = 4L << 20;

    /** Something to do. */
    interface Step<E> {}

    /** Call {@link #retry} after the pause. */
    record Wait<E>(Lane<E> lane, Duration pause) implements Step<E> {}

    /** Give the events to the source, then call {@link #postponed}. */
    record Postpone<E>(Lane<E> lane, List<E> events, int failures, Duration pause, boolean isHandedBack)
            implements Step<E> {}

    /** A resting handler has a slot again: run the action. */
    record Wake<E>(Entry<E> entry, long turn, Runnable action) implements Step<E> {}

    private final DeliverySettings settings;
    private final Map<String, Lane<E>> lanes = new HashMap<>();
    private final Queue<Lane<E>> ready = new PriorityQueue<>(Comparator.comparingLong(lane -> lane.turn));
    private final Queue<Step<E>> steps = new ArrayDeque<>();
    private final Queue<Wake<E>> waking = new ArrayDeque<>();

    private long sequence;
    private long ticks;
    private int count;
    private long bytes;
    private int blocked;
    private long blockedBytes;
    private int running;
    private int resting;
    private int postponements;

    /** The size of the largest recent event. */
    private long largest = UNKNOWN_SIZE;

    Window(DeliverySettings settings) {
        this.settings = settings;
    }

    /** Accepts an event even without room: it has been fetched. */
    void add(E event, @Nullable String key, long size, int failures) {
        long weight = size + OVERHEAD;
        largest = sequence == 0 ? weight : Math.max(weight, largest - largest / 64);
        Lane<E> lane = key == null ? new Lane<>(null) : lanes.computeIfAbsent(key, Lane::new);
        if (lane.state == State.POSTPONING) {
            postpone(new Postpone<>(lane, List.of(event), 0, Duration.ZERO, false));
            return;
        }
        lane.append(new Entry<>(event, lane, sequence++, weight, failures));
        account(lane, 1, weight);
        offer(lane);
    }

    /**
     * The next thing to do, if any. Events begin in the order in which they were added, as far as their keys allow.
     *
     * @param mayStart whether events may begin
     */
    @Nullable Step<E> next(boolean mayStart) {
        Step<E> step = steps.poll();
        if (step != null) {
            return step;
        }
        while (hasFreeSlot()) {
            boolean hasReady = mayStart && !ready.isEmpty();
            if (!waking.isEmpty() && (!hasReady || waking.element().turn() < ready.element().turn)) {
                Wake<E> wake = waking.remove();
                wake.entry().isResting = false;
                resting--;
                return wake;
            } else if (!hasReady) {
                break;
            }
            Lane<E> lane = ready.remove();
            lane.isQueued = false;
            if (canStart(lane)) {
                Entry<E> entry = lane.poll();
                lane.running++;
                lane.startedAt = ticks;
                running++;
                offer(lane);
                return entry;
            }
        }
        return null;
    }

    boolean hasFreeSlot() {
        return running - resting < settings.parallelism();
    }

    /** Frees the slot of a running handler and blocks its key; false if the slot is what keeps the order. */
    boolean rest(Entry<E> entry) {
        if (settings.parallelism() == 1 || entry.isResting) {
            return false;
        }
        entry.isResting = true;
        resting++;
        setBlocked(entry.lane, true);
        return true;
    }

    /** Queues a resting handler for a slot, behind the events that wait for one. */
    void wake(Entry<E> entry, Runnable action) {
        waking.add(new Wake<>(entry, sequence++, action));
    }

    /** A timeout can end a handler while it rests. */
    private void endRest(Entry<E> entry) {
        if (entry.isResting) {
            entry.isResting = false;
            resting--;
            waking.removeIf(wake -> wake.entry() == entry);
        }
    }

    void succeeded(Entry<E> entry) {
        endRest(entry);
        Lane<E> lane = entry.lane;
        account(lane, -1, -entry.bytes);
        if (entry.isRetry) {
            lane.retries--;
        }
        ended(lane);
    }

    /** @param isHandedBack see {@link HandBackException} */
    void failed(Entry<E> entry, AfterFailure afterFailure, boolean isHandedBack) {
        if (afterFailure == AfterFailure.SKIP) {
            succeeded(entry);
            return;
        }
        endRest(entry);
        Lane<E> lane = entry.lane;
        if (entry.failures < Integer.MAX_VALUE) {
            entry.failures++;
        }
        if (!entry.isRetry) {
            entry.isRetry = true;
            lane.retries++;
        }
        lane.addFailed(entry);
        lane.isHandedBack = isHandedBack && (lane.state != State.FAILING || lane.isHandedBack);
        lane.state = State.FAILING;
        lane.afterFailure = afterFailure;
        ended(lane);
    }

    private void ended(Lane<E> lane) {
        lane.running--;
        running--;
        setBlocked(lane, lane.retries > 0);
        if (lane.state == State.FAILING && lane.running == 0) {
            backOff(lane);
        } else if (lane.count == 0) {
            forget(lane);
        } else {
            offer(lane);
        }
    }

    private void backOff(Lane<E> lane) {
        lane.restoreFailed();
        int failures = Objects.requireNonNull(lane.first()).failures;
        Duration pause =
                lane.isHandedBack ? HandBackException.PAUSE : settings.backoff().after(failures);
        boolean isCrowded = blocked > settings.window() || blockedBytes > settings.maxBytes() / 2;
        if (lane.afterFailure == AfterFailure.RETRY
                || (lane.afterFailure == AfterFailure.RETRY_OR_POSTPONE && !isCrowded)) {
            lane.state = State.PAUSED;
            steps.add(new Wait<>(lane, pause));
            return;
        }
        List<E> events = new ArrayList<>(lane.count);
        for (Entry<E> entry = lane.poll(); entry != null; entry = lane.poll()) {
            events.add(entry.event);
        }
        account(lane, -lane.count, -lane.bytes);
        lane.state = State.POSTPONING;
        postpone(new Postpone<>(lane, events, failures, pause, lane.isHandedBack));
    }

    private void postpone(Postpone<E> step) {
        step.lane().postponements++;
        postponements++;
        steps.add(step);
    }

    void postponed(Lane<E> lane) {
        postponements--;
        if (--lane.postponements == 0) {
            forget(lane);
        }
    }

    void retry(Lane<E> lane) {
        lane.state = State.OPEN;
        offer(lane);
    }

    /**
     * Blocks the keys whose handler has been running for a whole interval between two calls while others could run.
     */
    void tick() {
        ticks++;
        if (hasFreeSlot()) {
            for (Lane<E> lane : lanes.values()) {
                if (lane.running > 0 && lane.startedAt < ticks - 1) {
                    setBlocked(lane, true);
                }
            }
        }
    }

    private boolean canStart(Lane<E> lane) {
        Entry<E> first = lane.first();
        return first != null
                && lane.state == State.OPEN
                && lane.running < settings.batchSize()
                && (lane.retries == 0 || first.isRetry);
    }

    private void offer(Lane<E> lane) {
        if (!lane.isQueued && canStart(lane)) {
            Entry<E> first = Objects.requireNonNull(lane.first());
            // Retries go last, or many of them would leave no turn to new events.
            lane.turn = first.isRetry ? sequence++ : first.sequence;
            lane.isQueued = true;
            ready.add(lane);
        }
    }

    private void forget(Lane<E> lane) {
        if (lane.key != null) {
            lanes.remove(lane.key);
        }
    }

    private void account(Lane<E> lane, int events, long weight) {
        lane.count += events;
        lane.bytes += weight;
        count += events;
        bytes += weight;
        if (lane.isBlocked) {
            blocked += events;
            blockedBytes += weight;
        }
    }

    private void setBlocked(Lane<E> lane, boolean isBlocked) {
        if (lane.isBlocked != isBlocked) {
            lane.isBlocked = isBlocked;
            blocked += isBlocked ? lane.count : -lane.count;
            blockedBytes += isBlocked ? lane.bytes : -lane.bytes;
        }
    }

    /** How many events to fetch now, if they are no larger than the recent ones. */
    int room() {
        long free = freeBytes();
        return free == 0 ? 0 : (int) Math.min(freeEvents(), Math.max(1, free / largest));
    }

    int freeEvents() {
        return Math.max(0, settings.window() - (count - blocked));
    }

    long freeBytes() {
        return Math.max(0, settings.maxBytes() - bytes);
    }

    /** Whether a fetch is worth its round trip. */
    boolean wantsMore() {
        return count - blocked <= settings.window() / 2 && bytes < settings.maxBytes();
    }

    boolean isBlocked(String key) {
        Lane<E> lane = lanes.get(key);
        return lane != null && lane.isBlocked;
    }

    List<String> blockedKeys() {
        return lanes.entrySet().stream()
                .filter(lane -> lane.getValue().isBlocked)
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean hasKeys() {
        return !lanes.isEmpty();
    }

    int held() {
        return count;
    }

    int blocked() {
        return blocked;
    }

    int running() {
        return running;
    }

    /** Whether neither the handler nor the source is at work. */
    boolean isIdle() {
        return running == 0 && postponements == 0;
    }
}
