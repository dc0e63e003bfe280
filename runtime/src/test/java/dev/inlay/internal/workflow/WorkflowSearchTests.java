package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.internal.workflow.search.WorkflowSearch;
import dev.inlay.internal.workflow.search.WorkflowSearch.Page;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ListInstanceIDsResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What searches find, and that the index agrees with a scan. */
class WorkflowSearchTests {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Lab lab = lab(1, false);

    private static Lab lab(long seed, boolean writesDaprReminders) {
        Lab lab = new Lab(seed, 3, Lab.settings(writesDaprReminders));
        lab.index.exists = true;
        lab.workflows.put(
                "sequence",
                flow -> IntStream.range(0, Integer.parseInt(flow.input()))
                        .mapToObj(number -> flow.call("echo", "" + number))
                        .collect(Collectors.joining()));
        lab.workflows.put("wait", flow -> flow.event("go"));
        lab.workflows.put("count", flow -> flow.event("go") + flow.event("go") + flow.event("go"));
        lab.workflows.put("again", flow -> flow.continueAsNew(flow.event("go")));
        return lab;
    }

    private WorkflowSearch search() {
        return lab.instances.get(0).engine.search();
    }

    private Page<WorkflowRow> page(int limit, String token) {
        return lab.result(search().find(new WorkflowQuery(null, List.of(), List.of(), null, null, limit, token)));
    }

    private List<WorkflowRow> all() {
        return page(1_000, null).items();
    }

    private List<String> ids(String name, List<String> statuses, List<String> tags, Instant after, Instant before) {
        return lab
                .result(search().find(new WorkflowQuery(name, statuses, tags, after, before, 10, null)))
                .items()
                .stream()
                .map(WorkflowRow::instanceId)
                .toList();
    }

    private void assertIndexAgreesWithScan() {
        List<WorkflowRow> indexed = all();
        lab.index.exists = false;
        assertThat(indexed).isEqualTo(all());
        lab.index.exists = true;
    }

    private void assertStatusAfterASecond(String status) {
        lab.pass(SECOND);
        assertThat(all()).extracting(WorkflowRow::status).containsExactly(status);
        assertIndexAgreesWithScan();
    }

    @Test
    void theIndexAddsNoWriteOfStateAndNoGuard() {
        lab.start("sequence", "a", "5");

        assertStatusAfterASecond("COMPLETED");
        lab.pass(MINUTE);
        assertThat(lab.store.writes).isEqualTo(6);
        assertThat(lab.scheduler.writes).isEqualTo(2);
        assertThat(lab.index.writes).isOne();
    }

    @Test
    void workflowsShareWritesOfTheIndex() {
        lab.result(Flux.range(0, 200)
                .flatMap(number -> lab.client().start(Lab.request("wait", "w" + number, "")))
                .then());
        lab.pass(SECOND);

        assertThat(all()).hasSize(200);
        assertThat(lab.index.writes).isLessThanOrEqualTo(2 * lab.instances.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRowFollowsTheStatusAndNothingElse(boolean writesDaprReminders) {
        lab = lab(1, writesDaprReminders);
        lab.start("count", "a", "");
        assertStatusAfterASecond("RUNNING");
        int writes = lab.index.writes;
        lab.raise("a", "go", "");
        assertStatusAfterASecond("RUNNING");
        assertThat(lab.index.writes).isEqualTo(writes);

        lab.result(lab.client().suspend("a", ExecutionSuspendedEvent.getDefaultInstance()));
        assertStatusAfterASecond("SUSPENDED");
        lab.pass(MINUTE.multipliedBy(2));
        lab.result(lab.client().resume("a", ExecutionResumedEvent.getDefaultInstance()));
        assertStatusAfterASecond("RUNNING");
        lab.raise("a", "go", "");
        lab.raise("a", "go", "");
        assertStatusAfterASecond("COMPLETED");

        lab.result(lab.client().purge("a", false, false));
        assertThat(all()).isEmpty();
        lab.pass(SECOND);
        assertThat(lab.scheduler.names()).isEmpty();
    }

    @Test
    void aStallAndItsEndAreSeen() {
        Flow.Code patched = flow -> {
            flow.patched("cool-off");
            return flow.event("go") + flow.event("go");
        };
        lab.workflows.put("order", patched);
        lab.start("order", "a", "");
        lab.workflows.put("order", flow -> flow.event("go") + flow.event("go"));

        lab.raise("a", "go", "");
        assertStatusAfterASecond("STALLED");

        lab.workflows.put("order", patched);
        lab.pass(MINUTE);
        assertStatusAfterASecond("RUNNING");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conditionsAndPagesNeedNoWorkerAndActivateNothing(boolean hasIndex) {
        lab.index.exists = hasIndex;
        for (String id : List.of("a", "b%", "c", "d")) {
            lab.result(lab.client()
                    .start(Lab.request(id.equals("c") ? "sequence" : "wait", id, "1").toBuilder()
                            .putTags("customer", id.equals("a") ? "7" : "8")
                            .build()));
            lab.pass(MINUTE);
        }
        lab.workers.forEach(Disposable::dispose);
        int writes = lab.store.writes;
        List<WorkflowRow> rows = all();
        List<String> any = List.of();

        assertThat(rows).extracting(WorkflowRow::instanceId).containsExactly("d", "c", "b%", "a");
        assertThat(ids("wait", any, any, null, null)).containsExactly("d", "b%", "a");
        assertThat(ids(null, List.of("completed", "FAILED"), any, null, null)).containsExactly("c");
        assertThat(ids("wait", any, List.of("customer=8"), null, null)).containsExactly("d", "b%");
        assertThat(ids(null, any, any, rows.get(2).createdAt(), rows.get(0).createdAt()))
                .containsExactly("c", "b%");
        assertThat(page(2, page(2, null).nextToken())).isEqualTo(new Page<>(rows.subList(2, 4), null));
        assertThat(lab.result(search().ids(3, ""))).isEqualTo(new Page<>(List.of("a", "b%", "c"), "c"));
        assertThat(lab.result(search().ids(0, "c"))).isEqualTo(new Page<>(List.of("d"), null));
        assertThat(lab.store.writes).isEqualTo(writes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lagging", "down", "absent"})
    void aListOfOnePageHasTheOldestIdFirst(String index) {
        lab.index.exists = !index.equals("absent");
        for (String id : List.of("damaged", "z", "b", "y")) {
            lab.start("wait", id, "");
            lab.pass(SECOND);
        }
        lab.store.values.keySet().removeIf(key -> key.endsWith("||damaged||history-000000"));
        lab.index.stored.keySet().removeAll(List.of("damaged", "b"));
        lab.index.failure = index.equals("down") ? new RuntimeException("down") : null;

        assertThat(lab.result(search().ids(4, ""))).isEqualTo(new Page<>(List.of("z", "b", "y", "damaged"), null));
        assertThat(lab.result(search().ids(3, ""))).isEqualTo(new Page<>(List.of("b", "damaged", "y"), "y"));
        assertThat(lab.result(search().ids(3, "b"))).isEqualTo(new Page<>(List.of("damaged", "y", "z"), null));
    }

    @Test
    void aPageOfLongIdsFitsIntoTheDefaultMessageOfGrpc() {
        lab.start("sequence", "a", "0");
        lab.pass(SECOND);
        String key = lab.store.values.keySet().stream()
                .filter(each -> each.endsWith("||a||metadata"))
                .findAny()
                .orElseThrow();
        var metadata = lab.store.values.remove(key);
        List<String> ids = IntStream.range(10_000, 16_000)
                .mapToObj(number -> number + "語".repeat(250))
                .toList();
        ids.forEach(id -> lab.store.values.put(key.replace("||a||", "||" + id + "||"), metadata));

        Page<String> first = lab.result(search().ids(0, ""));
        Page<String> second = lab.result(search().ids(0, first.nextToken()));

        assertThat(ListInstanceIDsResponse.newBuilder()
                        .addAllInstanceIds(first.items())
                        .setContinuationToken(first.nextToken())
                        .build()
                        .getSerializedSize())
                .isLessThanOrEqualTo(4 << 20);
        assertThat(first.items()).isEqualTo(ids.subList(0, first.items().size()));
        assertThat(second).isEqualTo(new Page<>(ids.subList(first.items().size(), ids.size()), null));
    }

    @Test
    void searchesLeaveConnectionsToTheWorkflows() {
        // Each instance searches for stalled workflows after its start.
        lab.pass(SECOND.multipliedBy(2));
        lab.index.mostSearchesAtATime = 0;
        lab.instances.get(0).network.pause(SECOND);
        WorkflowQuery query = new WorkflowQuery(null, List.of(), List.of(), null, null, 1, null);

        assertThat(lab.result(Flux.range(0, 10)
                        .flatMap(number -> search().find(query))
                        .count()))
                .isEqualTo(10);
        assertThat(lab.index.mostSearchesAtATime).isEqualTo(2);
    }

    @Test
    void aTokenOutlastsStartsAndPurges() {
        List.of("a", "b", "c").forEach(id -> lab.start("sequence", id, "0"));
        lab.pass(SECOND);
        String token = page(2, null).nextToken();

        lab.result(lab.client().purge("b", false, false));
        lab.start("wait", "d", "");
        lab.pass(SECOND);

        assertThat(page(2, token).items()).extracting(WorkflowRow::instanceId).containsExactly("a");
    }

    @Test
    void aLateWriteChangesNothingAfterAPurgeOrANewUseOfTheId() {
        Runnable repeatAll = () -> {
            lab.pass(SECOND);
            assertThat(lab.index.apply(lab.index.received, lab.time.now())).isEmpty();
            assertIndexAgreesWithScan();
        };
        lab.start("wait", "a", "");
        lab.pass(SECOND);
        lab.raise("a", "go", "");
        repeatAll.run();
        lab.result(lab.client().purge("a", false, false));
        repeatAll.run();
        lab.start("sequence", "a", "1");
        repeatAll.run();
        lab.start("count", "a", "");
        repeatAll.run();

        assertThat(all()).extracting(WorkflowRow::name, WorkflowRow::status).containsExactly(tuple("count", "RUNNING"));
    }

    @Test
    void aHostThatWasPausedDoesNotBringBackAPurgedWorkflow() {
        lab.start("sequence", "a", "0");
        List<LabInstance> paused = List.copyOf(lab.instances);
        paused.forEach(instance -> instance.network.pause(Duration.ofMinutes(5)));
        lab.replaceAll();

        lab.result(lab.client().purge("a", false, false));
        lab.pass(Duration.ofMinutes(6));

        assertThat(lab.index.received).extracting(Change::row).anyMatch(row -> row != null);
        assertThat(all()).isEmpty();
    }

    @Test
    void aCrashAfterAPurgeLeavesNoRow() {
        lab.start("sequence", "a", "0");
        lab.pass(MINUTE);
        lab.store.aroundWrite = writer -> {
            if (lab.keys().isEmpty()) {
                lab.store.aroundWrite = later -> {};
                lab.killAll();
            }
        };

        lab.client().purge("a", false, false).onErrorComplete().subscribe();
        lab.pass(SECOND);
        assertThat(lab.keys()).isEmpty();
        assertThat(all()).hasSize(1);

        lab.pass(MINUTE);
        assertThat(all()).isEmpty();
    }

    @Test
    void aTombstoneIsDeletedByALaterPurge() {
        for (String id : List.of("a", "b")) {
            lab.pass(Duration.ofHours(2));
            lab.start("sequence", id, "0");
            lab.result(lab.client().purge(id, false, false));
        }

        assertThat(lab.index.stored).containsOnlyKeys("b");
    }

    @Test
    void withAShortRetentionATombstoneStaysForEightMinutes() {
        lab.settings = new WorkflowSettings(false, 0, 0, Map.of("completed", SECOND));
        lab.killAll();
        for (String id : List.of("a", "b", "c")) {
            lab.start("sequence", id, "0");
            lab.pass(Duration.ofMinutes(7));
        }

        assertThat(lab.index.stored).containsOnlyKeys("b", "c");
    }

    @Test
    void workflowsGoOnWhileTheIndexIsDown() {
        lab.index.failure = new RuntimeException("down");
        lab.start("sequence", "a", "2");
        lab.start("sequence", "b", "2");
        assertThat(lab.output("a")).isEqualTo("01");
        lab.end("b");
        lab.result(lab.client().purge("b", false, false));
        lab.pass(MINUTE);

        lab.index.failure = null;
        lab.pass(MINUTE);

        assertStatusAfterASecond("COMPLETED");
        assertThat(lab.scheduler.names()).isEmpty();
    }

    @Test
    void anUnusableIndexIsReplacedByAScan() {
        lab.index.failure = new IndexUnusableException(new IllegalStateException("permission denied"));
        lab.start("wait", "a", "");
        lab.pass(SECOND);

        assertThat(lab.scheduler.names()).isEmpty();
        assertThat(all()).extracting(WorkflowRow::instanceId).containsExactly("a");
        assertThatThrownBy(() -> lab.result(search().reindex())).hasMessageContaining("permission denied");
    }

    @Test
    void aRebuildAddsChangesAndRemovesRows() {
        List.of("changed", "purged").forEach(id -> lab.start("wait", id, ""));
        lab.pass(SECOND);
        lab.index.exists = false;
        lab.start("wait", "added", "");
        lab.raise("changed", "go", "");
        lab.result(lab.client().purge("purged", false, true));
        assertThat(lab.result(search().reindex())).isZero();
        lab.index.exists = true;

        assertThat(lab.result(search().reindex())).isEqualTo(2);

        assertIndexAgreesWithScan();
    }

    @Test
    void aDamagedWorkflowDoesNotHideTheOthers() {
        List.of("a", "b").forEach(id -> lab.start("wait", id, ""));
        lab.pass(SECOND);
        lab.store.values.keySet().removeIf(key -> key.endsWith("||a||history-000000"));

        assertThat(lab.result(search().reindex())).isOne();
        assertThat(all()).extracting(WorkflowRow::instanceId).containsExactly("b");
        assertIndexAgreesWithScan();
    }

    /** Each call may fail, or never be answered. */
    private void useInTurn(List<String> ids) {
        for (String id : ids) {
            List<Function<Workflows, Mono<?>>> calls = List.of(
                    client -> client.start(Lab.request("wait", id, "")),
                    client -> client.raise(id, Lab.event("go", "")),
                    client -> client.purge(id, false, false),
                    client -> client.start(Lab.request("again", id, "")),
                    client -> client.raise(id, Lab.event("go", "")),
                    client -> id.equals("purged") ? client.purge(id, false, true) : Mono.empty());
            Flux.fromIterable(calls)
                    .concatMap(call -> call.apply(lab.client())
                            .timeout(Duration.ofSeconds(20), lab.clock)
                            .onErrorComplete()
                            .then(Mono.delay(Duration.ofMillis(lab.random.nextInt(1_500)), lab.clock)))
                    .subscribe(null, lab.failures::add);
        }
    }

    private void assertSettles(String run) {
        try {
            lab.pass(Duration.ofMinutes(5));
            assertIndexAgreesWithScan();
            assertThat(lab.scheduler.names()).isEmpty();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(run, failure);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void theIndexAgreesWithAScanAfterACrashAtAnyWrite(boolean writesDaprReminders) {
        AtomicInteger left = new AtomicInteger();
        Consumer<Faults> crash = writer -> {
            if (left.decrementAndGet() == 0) {
                lab.killAll();
            }
        };
        for (int write = 1; left.get() <= 0; write++) {
            lab = lab(1, writesDaprReminders);
            left.set(write);
            lab.store.aroundWrite = crash;
            lab.index.aroundWrite = crash;

            useInTurn(List.of("kept", "purged"));

            assertSettles("with crash " + write);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void theIndexAgreesWithAScanAfterLostMessagesPausesAndMoves(boolean writesDaprReminders) {
        for (int seed = 1; seed <= Integer.getInteger("inlay.workflows.runs", 20); seed++) {
            lab = lab(seed, writesDaprReminders);
            lab.lossPercentage = lab.random.nextInt(20);
            useInTurn(List.of("kept", "purged"));
            for (int incident = 0; incident < 12; incident++) {
                lab.pass(Duration.ofMillis(lab.random.nextInt(3_000)));
                int victim = lab.random.nextInt(lab.instances.size());
                switch (lab.random.nextInt(4)) {
                    case 0 -> lab.kill(victim);
                    case 1 -> lab.instances.get(victim).network.pause(Duration.ofSeconds(lab.random.nextInt(30)));
                    case 2 -> search().reindex().onErrorComplete().subscribe();
                    default -> lab.moveAll(Duration.ofSeconds(lab.random.nextInt(15)));
                }
            }
            lab.lossPercentage = 0;

            assertSettles("with seed " + seed);
        }
    }
}
