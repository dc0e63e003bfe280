package dev.inlay.internal.cluster.move;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How much of the source is in the cluster, also from an earlier attempt, and what stays behind. Thread-safe. */
final class MoveCounts {

    private static final int MAX_EXAMPLES = 5;

    enum Kind {
        KEYS("Keys of state, actors and workflows"),
        WORKFLOWS("workflows"),
        JOBS("jobs, tasks and reminders"),
        FAILED_JOBS("failed jobs"),
        EVENTS("waiting events"),
        DEAD_LETTERS("dead letters");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    private final Map<Kind, Long> moved = new EnumMap<>(Kind.class);
    private final List<String> examples = new ArrayList<>();
    private long skipped;
    private long found;

    /** Counts a key of the source, before anything is copied. */
    synchronized void find() {
        found++;
    }

    synchronized String progress() {
        return moved() + ". Keys found: " + found;
    }

    synchronized void add(Kind kind, long count) {
        moved.merge(kind, count, Long::sum);
    }

    /** Counts a key or job that is not copied, because the cluster has its own. */
    synchronized void skip(String name) {
        if (skipped++ < MAX_EXAMPLES) {
            examples.add(name);
        }
    }

    synchronized String moved() {
        return moved(Kind.values());
    }

    synchronized String movedEvents() {
        return moved(Kind.EVENTS, Kind.DEAD_LETTERS);
    }

    private String moved(Kind... kinds) {
        return Stream.of(kinds)
                .map(kind -> kind.label + ": " + moved.getOrDefault(kind, 0L))
                .collect(Collectors.joining("; "));
    }

    /** Null if nothing was skipped. */
    synchronized @Nullable String skipped() {
        return skipped == 0 ? null : skipped + ", such as " + String.join(", ", examples);
    }
}
