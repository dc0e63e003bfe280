package dev.inlay.testkit.internal.workflow;

import static dev.inlay.internal.state.WorkflowIndex.ABSENT;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.NOW;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.change;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.filter;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.testkit.internal.component.Calls;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;

/** Checks an index of workflows that several instances use at the same time. */
public final class SharedWorkflowIndex {

    private static final int INSTANCES = 4;
    private static final int ROWS = 20;

    private SharedWorkflowIndex() {}

    /**
     * All instances create the index at once, and then insert the same rows.
     *
     * @param stores opens another store on one database, which has no index yet
     */
    public static void assertIsCreatedTogether(Supplier<Component> stores) {
        List<Component> instances = Stream.generate(stores).limit(INSTANCES).toList();

        List<WorkflowIndex> indexes = Calls.result(Flux.fromIterable(instances)
                .flatMap(store -> ((IndexedStore) store).workflowIndex("default/shop"))
                .collectList());
        List<Long> applied = Calls.result(Flux.range(0, INSTANCES)
                .flatMap(writer -> indexes.get(writer).write(inserts(writer), NOW))
                .flatMapIterable(revisions -> revisions)
                .collectList());

        assertThat(applied).hasSize(ROWS);
        assertThat(new IndexUnderTest(indexes.get(0)).find(filter("Order", List.of("RUNNING"), "customer=7"), 2))
                .hasSize(ROWS);
    }

    private static List<Change> inserts(int writer) {
        return IntStream.rangeClosed(1, ROWS)
                .mapToObj(i -> change(row("id-" + i, "RUNNING", Map.of("customer", "7")), ABSENT, writer * ROWS + i))
                .toList();
    }
}
