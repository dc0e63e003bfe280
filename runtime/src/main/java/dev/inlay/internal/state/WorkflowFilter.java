package dev.inlay.internal.state;

import dev.inlay.internal.state.WorkflowRow.Position;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a search for workflows. A row must meet all of them.
 *
 * @param name null for any
 * @param statuses a row has one of them; empty for any
 * @param tags a row has all of them, each given as {@code key=value} and {@linkplain WorkflowRow#isStorable storable}
 * @param fromMicros the earliest time of creation
 * @param before a row is older than this
 */
public record WorkflowFilter(
        @Nullable String name, List<String> statuses, List<String> tags, long fromMicros, Position before) {

    public static final WorkflowFilter ALL =
            new WorkflowFilter(null, List.of(), List.of(), 0, new Position(WorkflowRow.MAX_MICROS + 1, ""));

    public WorkflowFilter {
        name = name == null ? null : WorkflowRow.storable(name);
        statuses = statuses.stream().distinct().toList();
        tags = tags.stream().distinct().toList();
    }

    /** The same for the page after a row. */
    public WorkflowFilter olderThan(Position position) {
        return position.isOlderThan(before) ? new WorkflowFilter(name, statuses, tags, fromMicros, position) : this;
    }

    public boolean matches(WorkflowRow row) {
        Position position = row.position();
        return (name == null || name.equals(row.name()))
                && (statuses.isEmpty() || statuses.contains(row.status()))
                && position.micros() >= fromMicros
                && position.isOlderThan(before)
                && row.tagTerms().containsAll(tags);
    }
}
