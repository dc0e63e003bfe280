package dev.inlay.dashboard.internal.traffic;

import dev.inlay.dashboard.internal.traffic.CallCounts.Target;
import dev.inlay.dashboard.internal.traffic.CallCounts.Totals;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one instance in the last minute: the difference between its latest counts and those of a minute ago. Keeps
 * those of the last minutes, too, in slots. Not thread-safe.
 */
public final class TrafficWindow {

    private static final long LENGTH = Duration.ofMinutes(1).toNanos();
    private static final long SPACING = LENGTH / 10;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double P95 = 0.95;
    private static final Totals NOTHING = new Totals();
    private static final CallCounts.PolicyTotals NO_POLICIES = new CallCounts.PolicyTotals();
    private static final CallCounts.TopicTotals NO_EVENTS = new CallCounts.TopicTotals();

    private record Reading(long time, CallCounts counts) {}

    private final String appId;
    private final Deque<Reading> readings = new ArrayDeque<>();
    private final Deque<Slot> slots = new ArrayDeque<>();
    private @Nullable Reading slotStart;

    /** @param appId the app id of the instance */
    public TrafficWindow(String appId) {
        this.appId = appId;
    }

    /**
     * Adds the metrics of the instance.
     *
     * @param time in nanoseconds, from an arbitrary origin
     */
    public void add(long time, String metrics) {
        if (readings.size() > 2) {
            thinOut();
        }
        Reading reading = new Reading(time, CallCounts.read(metrics));
        readings.addLast(reading);
        addToSlots(reading);
        while (readings.size() > 2 && time - readings.getFirst().time() > LENGTH) {
            readings.removeFirst();
        }
    }

    private void addToSlots(Reading reading) {
        Reading start = slotStart;
        if (start == null) {
            slotStart = reading;
        } else if (Slot.numberAt(reading.time()) > Slot.numberAt(start.time())) {
            slots.addLast(new Slot(Slot.numberAt(start.time()), edges(start, reading)));
            slotStart = reading;
            if (slots.size() > Slot.COUNT) {
                slots.removeFirst();
            }
        }
    }

    /** The calls of the last minutes, the oldest first. */
    public List<Slot> slots() {
        return List.copyOf(slots);
    }

    /** Keeps the latest reading, and of the earlier ones only some: those of many instances take much memory. */
    private void thinOut() {
        Reading last = readings.removeLast();
        Reading beforeLast = readings.removeLast();
        if (last.time() - readings.getLast().time() >= SPACING) {
            readings.addLast(beforeLast);
        }
        readings.addLast(last);
    }

    /** The number of readings in memory. */
    int size() {
        return readings.size();
    }

    /**
     * The calls in the window; empty until there are two readings, and if the last one is older than the window. Targets
     * that were not called are left out.
     *
     * @param time now, in nanoseconds as for {@link #add}
     */
    public List<Edge> edges(long time) {
        return isEmpty(time) ? List.of() : edges(readings.getFirst(), readings.getLast());
    }

    private boolean isEmpty(long time) {
        return readings.size() < 2 || time - readings.getLast().time() > LENGTH;
    }

    /**
     * What the policies did in the window, in the order of the targets; empty as {@link #edges}.
     *
     * @param time now, in nanoseconds as for {@link #add}
     */
    public List<PolicyActivity> policies(long time) {
        if (isEmpty(time)) {
            return List.of();
        }
        List<PolicyActivity> activities = new ArrayList<>();
        readings.getLast().counts().policies.forEach((target, now) -> {
            CallCounts.PolicyTotals then = readings.getFirst().counts().policies.getOrDefault(target, NO_POLICIES);
            activities.add(
                    new PolicyActivity(target, now.breaker, now.retries - then.retries, now.timeouts - then.timeouts));
        });
        return activities;
    }

    /**
     * The events in the window by topic, also for topics without any; empty as {@link #edges}.
     *
     * @param time now, in nanoseconds as for {@link #add}
     */
    public List<TopicActivity> topics(long time) {
        if (isEmpty(time)) {
            return List.of();
        }
        double seconds = seconds(readings.getFirst(), readings.getLast());
        List<TopicActivity> activities = new ArrayList<>();
        readings.getLast().counts().topics.forEach((topic, now) -> {
            CallCounts.TopicTotals then = readings.getFirst().counts().topics.getOrDefault(topic, NO_EVENTS);
            activities.add(new TopicActivity(
                    topic.pubsub(),
                    topic.name(),
                    now.published > 0,
                    (now.published - then.published) / seconds,
                    (now.delivered - then.delivered) / seconds,
                    now.rejected - then.rejected));
        });
        return activities;
    }

    private static double seconds(Reading first, Reading last) {
        return (last.time() - first.time()) / NANOS_PER_SECOND;
    }

    private List<Edge> edges(Reading first, Reading last) {
        double seconds = seconds(first, last);
        CallCounts previous = beforeLast().counts();
        List<Edge> edges = new ArrayList<>();
        last.counts().totals.forEach((target, now) -> {
            Totals then = first.counts().totals.getOrDefault(target, NOTHING);
            long calls = now.sent - then.sent;
            if (calls > 0) {
                long failures = now.failed - then.failed + unanswered(target, previous, now, then);
                edges.add(new Edge(
                        appId,
                        target.name(),
                        target.isComponent(),
                        calls / seconds,
                        calls,
                        failures,
                        percentile(then.latencies, now.latencies),
                        target.isDelivery(),
                        operations(then, now)));
            }
        });
        return edges;
    }

    private static Map<String, Edge.Operation> operations(Totals then, Totals now) {
        Map<String, Edge.Operation> operations = new TreeMap<>();
        now.operations.forEach((name, total) -> {
            Edge.Operation before = then.operations.getOrDefault(name, new Edge.Operation(0, 0));
            if (total.calls() > before.calls()) {
                operations.put(
                        name, new Edge.Operation(total.calls() - before.calls(), total.failures() - before.failures()));
            }
        });
        return Map.copyOf(operations);
    }

    private Reading beforeLast() {
        var newestFirst = readings.descendingIterator();
        newestFirst.next();
        return newestFirst.next();
    }

    /** Calls that have had no answer since the previous reading. Later ones may still get one. */
    private static long unanswered(Target target, CallCounts previous, Totals now, Totals then) {
        long sent = previous.totals.getOrDefault(target, NOTHING).sent;
        long before = then.sent - then.answered;
        return Math.max(0, sent - now.answered - Math.max(0, before));
    }

    /** Estimates the percentile from the buckets of a histogram, as Prometheus does; null without answers. */
    private static @Nullable Double percentile(Map<Double, Long> then, TreeMap<Double, Long> now) {
        long total = now.isEmpty() ? 0 : now.lastEntry().getValue() - then.getOrDefault(now.lastKey(), 0L);
        if (total == 0) {
            return null;
        }
        double rank = total * P95;
        double lower = 0;
        long below = 0;
        for (Map.Entry<Double, Long> bucket : now.entrySet()) {
            long count = bucket.getValue() - then.getOrDefault(bucket.getKey(), 0L);
            if (count >= rank) {
                boolean isLast = Double.isInfinite(bucket.getKey());
                return isLast ? lower : lower + (bucket.getKey() - lower) * (rank - below) / (count - below);
            }
            lower = bucket.getKey();
            below = count;
        }
        return lower;
    }
}
