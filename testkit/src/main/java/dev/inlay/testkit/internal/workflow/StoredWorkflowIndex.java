package dev.inlay.testkit.internal.workflow;

import static dev.inlay.testkit.internal.workflow.IndexUnderTest.change;
import static dev.inlay.testkit.internal.workflow.IndexUnderTest.filter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** What each fixture of the index of workflows has: the rows {@code order} and {@code größe}, and the tombstone of {@code gone}. */
public final class StoredWorkflowIndex {

    private static final Instant CREATED = Instant.parse("2026-11-02T08:00:00.000001Z");
    private static final Instant PURGED = Instant.parse("2026-11-02T09:00:00Z");

    private static final WorkflowRow ORDER = new WorkflowRow(
            "order", "Order", "v2", "RUNNING", CREATED, CREATED.plusSeconds(1), Map.of("city", "Zürich", "a.b", "x=y"));
    private static final WorkflowRow SHIP =
            new WorkflowRow("größe", "Ship", "", "COMPLETED", CREATED.plusSeconds(2), CREATED.plusSeconds(3), Map.of());

    /** No double has this value. */
    private static final long REVISION = 9_007_199_254_740_993L;

    private StoredWorkflowIndex() {}

    private static Mono<WorkflowIndex> open(Component store) {
        return ((IndexedStore) store).workflowIndex("default/shop");
    }

    /** Reads every field of the fixture in an initialized store, and then changes it. */
    public static void assertOpens(Component store) {
        IndexUnderTest index = new IndexUnderTest(Calls.result(open(store)));
        List<String> any = List.of();

        assertThat(index.all()).containsExactly(SHIP, ORDER);
        assertThat(index.find(filter("Ship", any), 10)).containsExactly(SHIP);
        assertThat(index.find(filter(null, List.of("RUNNING")), 10)).containsExactly(ORDER);
        assertThat(index.find(filter(null, any, "city=Zürich", "a.b=x=y"), 10)).containsExactly(ORDER);
        Calls.await(index.index().deleteTombstones(PURGED));
        assertThat(index.revisions("order", "größe", "gone"))
                .isEqualTo(Map.of("order", REVISION, "größe", 2L, "gone", 3L));

        WorkflowRow failed = new WorkflowRow("order", "Order", "v2", "FAILED", CREATED, PURGED, Map.of("city", "Bern"));
        assertThat(index.write(change(failed, REVISION, 4))).containsExactly(4L);
        Calls.await(index.index().deleteTombstones(PURGED.plusMillis(1)));

        assertThat(index.all()).containsExactly(SHIP, failed);
        assertThat(index.find(filter(null, any, "city=Zürich"), 10)).isEmpty();
        assertThat(index.revisions("gone")).isEmpty();
    }

    /** For a store whose index has been given the version 99. */
    public static void assertIsRefused(Component store) {
        assertThat(Calls.failureOf(open(store)))
                .isInstanceOf(IndexUnusableException.class)
                .hasMessageContainingAll("format version 99", "up to 1");
    }
}
