package dev.inlay.internal.job.store.local;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The failed triggers of a {@link LocalJobStore} that are not being retried, by id and by method. Not thread-safe. */
final class FailedTable {

    /** The order of failures: by time, and then as they were added. */
    private record Rank(Instant failed, long number) {}

    private static final Comparator<Rank> OLDEST_FIRST =
            Comparator.comparing(Rank::failed).thenComparingLong(Rank::number);

    private record Entry(Rank rank, KeptTrigger trigger) {}

    private static final class OfMethod {
        private final NavigableMap<Rank, KeptTrigger> triggers = new TreeMap<>(OLDEST_FIRST);
        private long bytes;
    }

    private static final OfMethod NONE = new OfMethod();

    private final NavigableMap<String, Entry> byId = new TreeMap<>();
    private final Map<String, OfMethod> byMethod = new TreeMap<>();
    private long added;
    private long bytes;

    @Nullable KeptTrigger get(String id) {
        Entry entry = byId.get(id);
        return entry == null ? null : entry.trigger();
    }

    /** The id must be free. */
    void add(KeptTrigger trigger) {
        Rank rank = new Rank(trigger.failed(), added++);
        byId.put(trigger.id(), new Entry(rank, trigger));
        OfMethod method = byMethod.computeIfAbsent(trigger.method(), absent -> new OfMethod());
        method.triggers.put(rank, trigger);
        method.bytes += trigger.bytes();
        bytes += trigger.bytes();
    }

    void remove(String id) {
        Entry removed = byId.remove(id);
        if (removed != null) {
            OfMethod method = of(removed.trigger().method());
            method.triggers.remove(removed.rank());
            method.bytes -= removed.trigger().bytes();
            bytes -= removed.trigger().bytes();
            if (method.triggers.isEmpty()) {
                byMethod.remove(removed.trigger().method());
            }
        }
    }

    void clear() {
        byId.clear();
        byMethod.clear();
        bytes = 0;
    }

    private OfMethod of(String method) {
        return byMethod.getOrDefault(method, NONE);
    }

    /** Those that have failed triggers. */
    List<String> methods() {
        return List.copyOf(byMethod.keySet());
    }

    int size() {
        return byId.size();
    }

    int size(String method) {
        return of(method).triggers.size();
    }

    long bytes() {
        return bytes;
    }

    long bytes(String method) {
        return of(method).bytes;
    }

    @Nullable KeptTrigger oldest(String method) {
        Map.Entry<Rank, KeptTrigger> first = of(method).triggers.firstEntry();
        return first == null ? null : first.getValue();
    }

    /** The newest first. */
    Iterable<KeptTrigger> before(String method, Instant end) {
        return of(method)
                .triggers
                .headMap(new Rank(end, Long.MIN_VALUE), false)
                .descendingMap()
                .values();
    }

    /** The newest of all methods, the newest first. */
    List<KeptTrigger> newest(int limit) {
        return byMethod.values().stream()
                .flatMap(method ->
                        method.triggers.descendingMap().entrySet().stream().limit(limit))
                .sorted(Map.Entry.comparingByKey(OLDEST_FIRST.reversed()))
                .limit(limit)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The first from this id on, in the order of their ids. */
    List<KeptTrigger> from(String id, int limit) {
        return JobTable.lazily(byId.tailMap(id, true).values())
                .limit(limit)
                .map(Entry::trigger)
                .toList();
    }
}
