package dev.inlay.testkit.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The index of a new application, with short methods for the rules. */
record IndexUnderTest(WorkflowIndex index) {

    static final Instant NOW = Instant.parse("2027-01-01T00:00:00.123456Z");

    static IndexUnderTest in(Component store) {
        return new IndexUnderTest(Calls.result(((IndexedStore) store).workflowIndex("test/" + UUID.randomUUID())));
    }

    static WorkflowRow row(String id, String status, Map<String, String> tags) {
        return new WorkflowRow(id, "Order", "v2", status, NOW, NOW.plusSeconds(1), tags);
    }

    static Change change(WorkflowRow row, long expected, long revision) {
        return new Change(row.instanceId(), row, expected, revision);
    }

    static WorkflowFilter filter(@Nullable String name, List<String> statuses, String... tags) {
        return new WorkflowFilter(name, statuses, List.of(tags), 0, WorkflowFilter.ALL.before());
    }

    Set<Long> write(Change... changes) {
        return Calls.result(index.write(List.of(changes), NOW));
    }

    void insert(List<WorkflowRow> rows) {
        for (int from = 0; from < rows.size(); from += WorkflowIndex.MAX_BATCH) {
            List<Change> changes = new ArrayList<>();
            for (int i = from; i < Math.min(rows.size(), from + WorkflowIndex.MAX_BATCH); i++) {
                changes.add(change(rows.get(i), WorkflowIndex.ABSENT, i + 1L));
            }
            assertThat(Calls.result(index.write(changes, NOW))).hasSameSizeAs(changes);
        }
    }

    Map<String, Long> revisions(String... ids) {
        return Calls.result(index.revisions(List.of(ids)));
    }

    List<WorkflowRow> all() {
        return find(WorkflowFilter.ALL, 100);
    }

    /** All pages. */
    List<WorkflowRow> find(WorkflowFilter filter, int pageSize) {
        List<WorkflowRow> page = Calls.result(index.find(filter, pageSize));
        List<WorkflowRow> rows = new ArrayList<>(page);
        while (page.size() >= pageSize) {
            assertThat(page).hasSize(pageSize);
            page = Calls.result(
                    index.find(filter.olderThan(page.get(pageSize - 1).position()), pageSize));
            rows.addAll(page);
            assertThat(rows).doesNotHaveDuplicates();
        }
        return rows;
    }
}
