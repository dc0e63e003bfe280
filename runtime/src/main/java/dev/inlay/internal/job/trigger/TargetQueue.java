package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The triggers of one target that this replica has claimed: they wait until the concurrency limits allow them to run. The
 * oldest trigger that may run is next, so a limit for one concurrency key does not delay triggers with another one.
 *
 * <p>Not thread-safe.
 */
final class TargetQueue {

    static final int UNLIMITED = Integer.MAX_VALUE;

    private final Map<String, Lane> lanes = new HashMap<>();
    private int limit = UNLIMITED;
    private int running;
    private int waiting;
    private long bytes;
    private long newest;
    private long oldest;

    /** The triggers with one concurrency key. */
    private static final class Lane {
        private final Deque<Ticket> waiting = new ArrayDeque<>();
        private int limit = UNLIMITED;
        private int running;

        boolean isNext() {
            return running < limit && !waiting.isEmpty();
        }

        boolean isUnused() {
            return running == 0 && waiting.isEmpty() && limit == UNLIMITED;
        }

        long order() {
            return waiting.getFirst().order();
        }
    }

    private record Ticket(long order, Trigger trigger) {}

    void add(Trigger trigger) {
        lane(trigger.concurrencyKey()).waiting.addLast(new Ticket(++newest, trigger));
        waiting++;
        bytes += trigger.bytes();
    }

    /** Adds a trigger before all others. */
    void addFirst(Trigger trigger) {
        lane(trigger.concurrencyKey()).waiting.addFirst(new Ticket(--oldest, trigger));
        waiting++;
        bytes += trigger.bytes();
    }

    private Lane lane(String concurrencyKey) {
        return lanes.computeIfAbsent(concurrencyKey, key -> new Lane());
    }

    /** Removes the oldest trigger that may run, which then counts as running. Null if there is none. */
    @Nullable Trigger start() {
        if (running >= limit || waiting == 0) {
            return null;
        }
        Lane next = null;
        for (Lane lane : lanes.values()) {
            if (lane.isNext() && (next == null || lane.order() < next.order())) {
                next = lane;
            }
        }
        if (next == null) {
            return null;
        }
        waiting--;
        running++;
        next.running++;
        return next.waiting.removeFirst().trigger();
    }

    /** Ends a trigger that was running. */
    void end(Trigger trigger) {
        running--;
        bytes -= trigger.bytes();
        Lane lane = lane(trigger.concurrencyKey());
        lane.running--;
        if (lane.isUnused()) {
            lanes.remove(trigger.concurrencyKey());
        }
    }

    /** Removes all triggers that wait, oldest first. */
    List<Trigger> clear() {
        List<Ticket> removed = new ArrayList<>();
        lanes.values().forEach(lane -> {
            removed.addAll(lane.waiting);
            lane.waiting.clear();
        });
        lanes.values().removeIf(Lane::isUnused);
        waiting = 0;
        removed.forEach(ticket -> bytes -= ticket.trigger().bytes());
        removed.sort(Comparator.comparingLong(Ticket::order));
        return removed.stream().map(Ticket::trigger).toList();
    }

    boolean hasWaiting() {
        return waiting > 0;
    }

    Stream<Trigger> waiting() {
        return lanes.values().stream().flatMap(lane -> lane.waiting.stream()).map(Ticket::trigger);
    }

    /** Replaces the limits. What runs already goes on. */
    void limit(int all, Map<String, Integer> byConcurrencyKey) {
        limit = all;
        lanes.values().forEach(lane -> lane.limit = UNLIMITED);
        byConcurrencyKey.forEach((key, max) -> lane(key).limit = max);
    }

    /** The concurrency key whose limit delays a trigger; empty if it is the limit of all. */
    String limitOf(Trigger trigger) {
        Lane lane = lane(trigger.concurrencyKey());
        return lane.running >= lane.limit ? trigger.concurrencyKey() : "";
    }

    /** How much the limits are used. */
    List<LimitUsage> usage(QueueTarget target) {
        List<LimitUsage> usage = new ArrayList<>();
        if (limit != UNLIMITED) {
            usage.add(new LimitUsage(target, "", running, waiting));
        }
        lanes.forEach((key, lane) -> {
            if (lane.limit != UNLIMITED) {
                usage.add(new LimitUsage(target, key, lane.running, lane.waiting.size()));
            }
        });
        return usage;
    }

    /** The memory of the triggers that wait or run. */
    long bytes() {
        return bytes;
    }

    /** How many triggers wait or run with each concurrency key. */
    Map<String, Integer> sizeByKey() {
        Map<String, Integer> sizes = new HashMap<>();
        lanes.forEach((key, lane) -> {
            int size = lane.running + lane.waiting.size();
            if (size > 0 && !key.isEmpty()) {
                sizes.put(key, size);
            }
        });
        return sizes;
    }

    /** How many triggers wait or run. */
    int size() {
        return waiting + running;
    }
}
