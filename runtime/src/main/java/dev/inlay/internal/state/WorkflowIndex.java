package dev.inlay.internal.state;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The rows by which the workflows of one application are searched. Thread-safe.
 *
 * <p>Each write is a compare-and-set on the revision of its row. A purged workflow leaves a tombstone with a revision, so that a late
 * first write does not bring it back. Any call may fail with {@link IndexUnusableException}.
 */
public interface WorkflowIndex {

    /** The revision of an id that has neither a row nor a tombstone. */
    long ABSENT = 0;

    /** The most ids or changes in a call. */
    int MAX_BATCH = 128;

    /**
     * A write of one row.
     *
     * @param row null for a tombstone
     * @param expected the revision that it replaces
     * @param revision positive, and never used before
     */
    record Change(String instanceId, @Nullable WorkflowRow row, long expected, long revision) {

        /** An upper bound of its size in memory. */
        public long bytes() {
            return 2L
                    * WorkflowRow.MAX_LENGTH
                    * (3 + (row == null ? 0 : row.tags().size()));
        }
    }

    /** The revisions of rows and tombstones by their ids, of which there is at least one. Absent ones are left out. */
    Mono<Map<String, Long>> revisions(List<String> instanceIds);

    /**
     * Applies each change whose expected revision is the stored one, and returns the new revisions of these.
     *
     * @param changes at least one
     * @param now the time of tombstones
     */
    Mono<Set<Long>> write(List<Change> changes, Instant now);

    /** The newest rows that match, newest first. Fewer than the limit means that there are no more. */
    Mono<List<WorkflowRow>> find(WorkflowFilter filter, int limit);

    /** Deletes up to {@link #MAX_BATCH} tombstones from before a time. */
    Mono<Void> deleteTombstones(Instant before);
}
