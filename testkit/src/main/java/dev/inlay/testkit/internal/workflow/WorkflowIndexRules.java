package dev.inlay.testkit.internal.workflow;

import static dev.inlay.internal.state.WorkflowIndex.ABSENT;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.NOW;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.change;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.filter;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** What every {@link WorkflowIndex} promises. Each test has an application of its own, so the store need not be empty. */
public interface WorkflowIndexRules {

    /** An initialized state store with an index. */
    Component component();

    @Test
    default void a_workflow_row_is_replaced_only_by_a_write_that_expects_its_revision() {
        IndexUnderTest index = IndexUnderTest.in(component());
        WorkflowRow running = row("a", "RUNNING", Map.of("step", "1"));
        WorkflowRow completed = row("a", "COMPLETED", Map.of("step", "2"));
        WorkflowRow other = row("b", "PENDING", Map.of());

        assertThat(index.write(change(running, 7, 1))).isEmpty();
        assertThat(index.write(change(running, ABSENT, Long.MAX_VALUE))).containsExactly(Long.MAX_VALUE);
        assertThat(index.write(change(completed, Long.MAX_VALUE - 1, 2))).isEmpty();
        assertThat(index.write(change(completed, Long.MAX_VALUE, 3))).containsExactly(3L);
        assertThat(index.write(
                        change(running, ABSENT, 4), change(running, Long.MAX_VALUE, 5), change(other, ABSENT, 6)))
                .containsExactly(6L);

        assertThat(index.all()).containsExactly(other, completed);
        assertThat(index.revisions("a", "b", "c")).isEqualTo(Map.of("a", 3L, "b", 6L));
        assertThat(index.find(filter(null, List.of("RUNNING")), 10)).isEmpty();
        assertThat(index.find(filter(null, List.of(), "step=1"), 10)).isEmpty();
        assertThat(index.find(filter(null, List.of(), "step=2"), 10)).containsExactly(completed);
    }

    @Test
    default void of_concurrent_writes_of_a_workflow_row_one_is_applied() {
        IndexUnderTest index = IndexUnderTest.in(component());
        index.write(change(row("a", "PENDING", Map.of("writer", "none")), ABSENT, 100));

        List<Long> applied = Calls.result(Flux.range(1, 4)
                .flatMap(writer -> index.index()
                        .write(List.of(change(row("a", "RUNNING", Map.of("writer", "" + writer)), 100, writer)), NOW))
                .flatMapIterable(revisions -> revisions)
                .collectList());

        assertThat(applied).hasSize(1);
        for (long writer = 1; writer <= 4; writer++) {
            assertThat(index.find(filter(null, List.of(), "writer=" + writer), 10))
                    .hasSize(applied.contains(writer) ? 1 : 0);
        }
    }

    @Test
    default void a_workflow_tombstone_rejects_late_writes_until_it_is_deleted() {
        IndexUnderTest index = IndexUnderTest.in(component());
        WorkflowRow first = row("a", "COMPLETED", Map.of("customer", "7"));
        index.write(change(first, ABSENT, 1));

        assertThat(index.write(new Change("a", null, 1, 2), new Change("b", null, ABSENT, 3)))
                .containsExactlyInAnyOrder(2L, 3L);
        Calls.await(index.index().deleteTombstones(NOW.minusSeconds(1)));

        assertThat(index.write(change(first, ABSENT, 4), change(first, 1, 5))).isEmpty();
        assertThat(index.all()).isEmpty();
        assertThat(index.find(filter(null, List.of(), "customer=7"), 10)).isEmpty();

        WorkflowRow second = row("a", "RUNNING", Map.of());
        assertThat(index.write(change(second, 2, 6))).containsExactly(6L);
        Calls.await(index.index().deleteTombstones(NOW.plusSeconds(1)));

        assertThat(index.revisions("a", "b")).isEqualTo(Map.of("a", 6L));
        assertThat(index.all()).containsExactly(second);
        assertThat(index.find(filter(null, List.of(), "customer=7"), 10)).isEmpty();
    }

    @Test
    default void workflows_are_found_by_all_conditions_in_pages_newest_first() {
        IndexUnderTest index = IndexUnderTest.in(component());
        List<String> statuses = List.of("RUNNING", "COMPLETED", "STALLED");
        List<WorkflowRow> rows = IntStream.range(0, 420)
                .mapToObj(i -> new WorkflowRow(
                        "id-" + i,
                        i % 2 == 0 ? "Order" : "Orders",
                        "",
                        statuses.get(i % 3),
                        NOW.plusNanos(i / 4 * 1_000L),
                        NOW,
                        Map.of("customer", "" + i % 11, "half", "" + i % 2)))
                .toList();
        index.insert(rows);
        long start = WorkflowRow.micros(NOW);

        for (WorkflowFilter filter : List.of(
                WorkflowFilter.ALL,
                filter("Order", List.of()),
                filter("order", List.of()),
                filter(null, List.of("STALLED")),
                filter(null, List.of("RUNNING", "STALLED", "FAILED")),
                filter(null, List.of(), "customer=1"),
                filter("Order", List.of(), "half=1"),
                filter("Orders", List.of("RUNNING", "COMPLETED"), "half=1", "customer=10"),
                new WorkflowFilter(null, List.of(), List.of(), start + 10, new Position(start + 20, "")),
                new WorkflowFilter("Order", List.of(), List.of("half=0"), start + 10, new Position(start + 90, "")),
                new WorkflowFilter(null, List.of(), List.of(), start + 20, new Position(start + 10, "")))) {
            List<WorkflowRow> expected = sorted(rows.stream().filter(filter::matches));
            assertThat(index.find(filter, 37)).as("%s", filter).isEqualTo(expected);
            assertThat(index.find(filter, 300)).as("%s", filter).isEqualTo(expected);
        }
    }

    @Test
    default void strings_of_workflows_are_kept_and_compared_exactly() {
        IndexUnderTest index = IndexUnderTest.in(component());
        List<WorkflowRow> rows = Stream.of(
                        "a", "A", "a ", "ä", "a%", "_", "'; --", "\\\"", "$1 ?", "$a.b", "{x}", "ｚ", "😀")
                .map(text -> new WorkflowRow(text, text, text, "RUNNING", NOW, NOW, Map.of(text, text)))
                .toList();
        index.insert(rows);

        assertThat(index.find(WorkflowFilter.ALL, 2)).isEqualTo(sorted(rows.stream()));
        for (WorkflowRow row : rows) {
            assertThat(index.find(filter(row.name(), List.of()), 10)).containsExactly(row);
            assertThat(index.find(filter(null, List.of(), row.tagTerms().get(0)), 10))
                    .containsExactly(row);
        }
    }

    @Test
    default void the_largest_and_the_smallest_workflow_row_fit() {
        IndexUnderTest index = IndexUnderTest.in(component());
        StringBuilder text = new StringBuilder();
        IntStream.range(0, WorkflowRow.MAX_LENGTH).forEach(i -> text.append((char) (0x4e00 + i * 7919 % 20_000)));
        Map<String, String> tags = new HashMap<>();
        IntStream.range(10, 99).forEach(i -> tags.put("" + i, text.substring(3)));
        WorkflowRow largest =
                new WorkflowRow(text.toString(), text + "cut", "\0" + text, "RUNNING", Instant.MAX, Instant.MAX, tags);
        WorkflowRow smallest = new WorkflowRow("a", "", "", "RUNNING", Instant.MIN, Instant.MIN, Map.of("", ""));

        index.insert(List.of(largest, smallest));

        assertThat(largest.tags()).hasSize(WorkflowRow.MAX_TAGS);
        assertThat(index.all()).containsExactly(largest, smallest);
        assertThat(index.find(filter(text + "cut", List.of(), largest.tagTerms().get(0)), 10))
                .containsExactly(largest);
    }

    @Test
    default void each_application_has_its_own_workflow_rows() {
        IndexUnderTest one = IndexUnderTest.in(component());
        IndexUnderTest other = IndexUnderTest.in(component());
        WorkflowRow row = row("a", "RUNNING", Map.of("customer", "7"));
        one.write(change(row, ABSENT, 1), new Change("b", null, ABSENT, 2));

        assertThat(other.write(change(row("a", "RUNNING", Map.of()), ABSENT, 3)))
                .containsExactly(3L);
        Calls.await(other.index().deleteTombstones(NOW.plusSeconds(1)));

        assertThat(other.find(filter(null, List.of(), "customer=7"), 10)).isEmpty();
        assertThat(one.all()).containsExactly(row);
        assertThat(one.revisions("a", "b")).isEqualTo(Map.of("a", 1L, "b", 2L));
    }

    private static List<WorkflowRow> sorted(Stream<WorkflowRow> rows) {
        return rows.sorted(Comparator.comparing(WorkflowRow::position, Position.NEWEST_FIRST))
                .toList();
    }
}
