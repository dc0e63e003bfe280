package dev.inlay.internal.job.store.local;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.schedule.JobSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The jobs and the retried failed triggers of a {@link LocalJobStore}, by key and by queue. An entry is scheduled, claimed or parked, or
 * in no queue while it is being written. Not thread-safe.
 */
final class JobTable {

    private static final Comparator<Entry> BY_TIME =
            Comparator.comparing(Entry::at).thenComparingLong(entry -> entry.number);

    private final NavigableMap<String, Entry> entries = new TreeMap<>();
    private final NavigableSet<Entry> scheduled = new TreeSet<>(BY_TIME);
    private final Set<Entry> claimed = new HashSet<>();

    /** Without empty queues, of which each concurrency key would leave one. */
    private final NavigableMap<String, NavigableSet<Entry>> parked = new TreeMap<>();

    private long created;
    private long bytes;

    /** One registration of a job. */
    static final class Entry {

        private final String key;
        private final long generation;
        private final long number;
        private JobProgress progress;
        private @Nullable Set<Entry> queue;
        private @Nullable String parkedFor;

        private Entry(String key, long generation, long number, JobProgress progress) {
            this.key = key;
            this.generation = generation;
            this.number = number;
            this.progress = progress;
        }

        String key() {
            return key;
        }

        long generation() {
            return generation;
        }

        JobProgress progress() {
            return progress;
        }

        JobSpec job() {
            return progress.job().job();
        }

        long bytes() {
            return LocalLimits.sizeOf(job());
        }

        private Instant at() {
            return progress.at();
        }
    }

    @Nullable Entry get(String key) {
        return entries.get(key);
    }

    /** Adds an entry to no queue, in place of the one with its key. */
    Entry put(String key, long generation, JobProgress progress) {
        remove(key);
        Entry entry = new Entry(key, generation, created++, progress);
        entries.put(key, entry);
        bytes += entry.bytes();
        return entry;
    }

    /** Adds a scheduled entry with a new generation, in place of the one with its key. */
    void putScheduled(String key, JobProgress progress) {
        schedule(put(key, created, progress));
    }

    void remove(String key) {
        Entry removed = entries.remove(key);
        if (removed != null) {
            bytes -= removed.bytes();
            dequeue(removed);
        }
    }

    void clear() {
        List.copyOf(entries.keySet()).forEach(this::remove);
    }

    /** The memory that all entries need. */
    long bytes() {
        return bytes;
    }

    /** The entries from this key on, in the order of their keys. */
    Stream<Entry> from(String key) {
        return lazily(entries.tailMap(key, true).values());
    }

    List<Entry> withPrefix(String prefix) {
        return from(prefix).takeWhile(entry -> entry.key.startsWith(prefix)).toList();
    }

    /** Takes an entry out of its queue, and changes its progress. */
    void update(Entry entry, JobProgress progress) {
        dequeue(entry);
        entry.progress = progress;
    }

    void schedule(Entry entry) {
        move(entry, scheduled);
    }

    void claim(Entry entry) {
        move(entry, claimed);
    }

    void park(Entry entry, QueueTarget target) {
        if (entry.equals(entries.get(entry.key))) {
            dequeue(entry);
            move(entry, parked.computeIfAbsent(target.text(), name -> new TreeSet<>(BY_TIME)));
            entry.parkedFor = target.text();
        }
    }

    /** Has no effect on an entry that was replaced or removed. */
    private void move(Entry entry, Set<Entry> queue) {
        if (entry.equals(entries.get(entry.key))) {
            dequeue(entry);
            queue.add(entry);
            entry.queue = queue;
        }
    }

    private void dequeue(Entry entry) {
        if (entry.queue != null) {
            entry.queue.remove(entry);
            if (entry.parkedFor != null && entry.queue.isEmpty()) {
                parked.remove(entry.parkedFor);
            }
            entry.queue = null;
            entry.parkedFor = null;
        }
    }

    List<Entry> claimDue(Instant now, int limit) {
        return claimFirst(scheduled, now, limit);
    }

    List<Entry> claimParked(QueueTarget target, int limit) {
        return claimFirst(parked.getOrDefault(target.text(), Collections.emptyNavigableSet()), Instant.MAX, limit);
    }

    private List<Entry> claimFirst(NavigableSet<Entry> queue, Instant until, int limit) {
        List<Entry> first = new ArrayList<>();
        while (first.size() < limit && !queue.isEmpty() && !queue.first().at().isAfter(until)) {
            first.add(queue.first());
            claim(queue.first());
        }
        return first;
    }

    /** The time of the first scheduled entry; null if there is none. */
    @Nullable Instant nextDue() {
        return scheduled.isEmpty() ? null : scheduled.first().at();
    }

    List<Entry> claimed() {
        return List.copyOf(claimed);
    }

    /** Null unless this generation of the key is claimed. */
    @Nullable Entry claimed(String key, long generation) {
        Entry entry = entries.get(key);
        return entry != null && entry.generation == generation && claimed.contains(entry) ? entry : null;
    }

    long countParked(QueueTarget target) {
        return queuesOf(target).mapToLong(Set::size).sum();
    }

    /** That of a target, and those of its concurrency keys. */
    private Stream<NavigableSet<Entry>> queuesOf(QueueTarget target) {
        return Stream.concat(Stream.ofNullable(parked.get(target.text())), ofKeys(target, "").values().stream());
    }

    private Map<String, NavigableSet<Entry>> ofKeys(QueueTarget methodTarget, String after) {
        String end = KeyRange.of(QueueTarget.Key.prefixOf(methodTarget)).to();
        return parked.subMap(QueueTarget.Key.prefixOf(methodTarget) + after, false, end, false);
    }

    List<String> parkedKeys(QueueTarget methodTarget, String after, int limit) {
        int start = QueueTarget.Key.prefixOf(methodTarget).length();
        return lazily(ofKeys(methodTarget, after).keySet())
                .limit(limit)
                .map(target -> target.substring(start))
                .toList();
    }

    /** An entry that is being written counts as parked, because it is neither running nor free to be moved. */
    QueuedJob.Place placeOf(Entry entry) {
        if (claimed.contains(entry)) {
            return QueuedJob.Place.CLAIMED;
        }
        return scheduled.contains(entry) ? QueuedJob.Place.SCHEDULED : QueuedJob.Place.PARKED;
    }

    /** As {@link dev.inlay.internal.job.store.JobStore#parkedTargets}. It reads one queue of the concurrency keys of each method. */
    List<QueueTarget> parkedTargets() {
        List<QueueTarget> targets = new ArrayList<>();
        for (String next = parked.ceilingKey(""); next != null; ) {
            QueueTarget target = QueueTarget.parse(next);
            QueueTarget method = target.withoutKey();
            boolean isOfKey = target instanceof QueueTarget.Key;
            targets.add(isOfKey ? method.asMethod().withAnyKey() : target);
            next = isOfKey
                    ? parked.ceilingKey(
                            KeyRange.of(QueueTarget.Key.prefixOf(method)).to())
                    : parked.higherKey(next);
        }
        return targets;
    }

    @Nullable Instant oldestParked(QueueTarget target) {
        return queuesOf(target)
                .map(queue -> queue.first().at())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** The earliest first. */
    Stream<Entry> scheduled() {
        return lazily(scheduled);
    }

    /** The entries that are parked for a target, the earliest first. */
    Stream<Entry> parkedFor(QueueTarget target) {
        return lazily(parked.getOrDefault(target.text(), Collections.emptyNavigableSet()));
    }

    /** The targets of concurrency keys that begin with a prefix, and for which entries are parked. */
    Stream<QueueTarget> keyTargets(String prefix) {
        return lazily(parked.tailMap(prefix).keySet())
                .takeWhile(target -> target.startsWith(prefix))
                .map(QueueTarget::parse)
                .filter(QueueTarget.Key.class::isInstance);
    }

    /** The own stream of a range counts all its elements first. */
    static <T> Stream<T> lazily(Iterable<T> range) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(range.iterator(), Spliterator.ORDERED), false);
    }
}
