package dev.inlay.formats.workflows;

import static dev.inlay.workflow.WorkflowStatus.CANCELED;
import static dev.inlay.workflow.WorkflowStatus.COMPLETED;
import static dev.inlay.workflow.WorkflowStatus.FAILED;
import static dev.inlay.workflow.WorkflowStatus.PENDING;
import static dev.inlay.workflow.WorkflowStatus.SUSPENDED;
import static dev.inlay.workflow.WorkflowStatus.TERMINATED;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.test.TestWorkflows;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The workflows that 89d4ba38 has left open in a crash continue half an hour later. Each expected value is what that release yields when it
 * continues them itself. Each test has workflows of its own.
 */
@Timeout(120)
class OpenWorkflowsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DATABASE = "jdbc:h2:mem:open-workflows;DB_CLOSE_DELAY=-1;USER=sa";

    private static ConfigurableApplicationContext shop;
    private static BlockingWorkflowClient workflows;
    private static Desk desk;

    /** Was deployed after the crash, so no stored workflow may run it. */
    @Workflow(value = "Branches", version = 2)
    static class NewBranches {

        @Run
        public String run(String scenario) {
            return "version 2 of " + scenario;
        }
    }

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException, SQLException {
        Path file = folder.resolve("state.db");
        try (Connection state = DriverManager.getConnection("jdbc:sqlite:" + file);
                Connection database = DriverManager.getConnection(DATABASE)) {
            new Fixture("89d4ba38/open-workflows.sql").loadInto(state);
            new Fixture("89d4ba38/open-workflows-h2.sql").loadInto(database);
        }
        shop = Shop.start(file, DATABASE, StoppedClock.at("2026-11-02T08:30:00Z"));
        workflows = shop.getBean(WorkflowClient.class).blocking();
        desk = shop.getBean(Desk.class);
    }

    @AfterAll
    static void close() {
        shop.close();
    }

    @Test
    void anActivityInFlightRunsAgainWithItsIdempotencyKey() {
        assertCompletes("in-flight", "first@then slow@now last@now", "slow", "last");
        assertThat(desk.idempotencyKey("in-flight", "slow")).isEqualTo("d39bd7eb-5f8c-3095-897c-b419c940df25");
    }

    @Test
    void aRetryKeepsItsNumberProgressAndIdempotencyKey() {
        assertCompletes("retry", "flaky@now", "flaky, attempt 3, from 7");
        assertThat(desk.idempotencyKey("retry", "flaky")).isEqualTo("441e1e0a-b99f-3592-b5f7-2da6ac8f24a3");
    }

    @Test
    void storedFailuresKeepTheirTypeAndCountAsAttempts() {
        assertCompletes(
                "last-attempt",
                "Desk.work dev.inlay.workflow.WorkflowFailure sold out, Desk.fail java.lang.IllegalStateException broken@now",
                "broken, attempt 2");
    }

    @Test
    void aTransactionalActivityThatHasCommittedDoesNotRunAgain() {
        assertCompletes("committed", "debit@then credit@now", "credit");
    }

    @Test
    void timersFire() {
        assertCompletesWithCall("sleep", "2026-11-02T08:00:00Z to 2026-11-02T08:30:00Z");
        assertCompletesWithCall("timeout", "signalled false");
    }

    @Test
    void workflowsWithDaprsRemindersContinue() {
        assertCompletes("dapr-in-flight", "first@then slow@now last@now", "slow", "last");
        assertCompletesWithCall("dapr-sleep", "2026-11-02T08:00:00Z to 2026-11-02T08:30:00Z");
    }

    @Test
    void aSignalFollowsTheStoredOnes() {
        go(Steps.class, "signal");
        assertCompletesWithCall("signal", "true [東京, go]");
    }

    @Test
    void uuidsKeepTheirSequence() {
        go(Steps.class, "uuid");
        assertCompletes(
                "uuid",
                "reserve 5d2f4994-52ce-3c24-b84c-b8e3b669d19b@then",
                "capture 5d2f4994-52ce-3c24-b84c-b8e3b669d19b",
                "ship aaa10377-b415-34c5-b7a6-f6c70bd5ce3f",
                "mail 47cffa22-ae27-3501-8e23-3c9491aa73ac");
    }

    @Test
    void onceReturnsItsStoredValues() {
        go(Steps.class, "once");
        assertCompletesWithCall("once", "then 1 later");
    }

    @Test
    void eachWorkflowStaysOnItsSideOfAPatch() {
        go(Steps.class, "patched", "unpatched");
        assertCompletesWithCall("patched", "check@then true true");
        assertCompletesWithCall("unpatched", "unchecked false true");
    }

    @Test
    void onlyANewWorkflowGetsTheNewVersionOfAClass() {
        workflows.start(NewBranches.class, "new", each -> each.run("async"));
        assertCompletes("new", "version 2 of async");
        assertThat(info("async").version()).isEqualTo("1");
    }

    @Test
    void aStalledWorkflowContinuesOnFixedCodeWithWhatItHasAccepted() {
        assertCompletes("stall", "before the bug@then fixed [a, go]@now", "fixed [a, go]");
        assertEnds("stall-cancelled", CANCELED);
    }

    @Test
    void aSuspendedWorkflowGetsWhatItHasAcceptedWhenItIsResumed() {
        for (String id : List.of("suspended", "cancel-suspended")) {
            assertThat(info(id).status()).isEqualTo(SUSPENDED);
            assertThat(desk.calls(id)).isEmpty();
            workflows.resume(id);
        }
        assertCompletesWithCall("suspended", "true [a, go]");
        assertEnds("cancel-suspended", CANCELED, "undo first");
    }

    @Test
    void aDelayedStartKeepsItsTimeAndTags() {
        assertCompletesWithCall("delayed", "only");
        assertThat(info("delayed").tags()).isEqualTo(Map.of("city", "Zürich"));
        assertThat(info("delayed-long").status()).isEqualTo(PENDING);
    }

    /** The only result that differs from that of the release, which ran the activity. No code of this workflow had run. */
    @Test
    void aCancellationBeforeTheStartTimeStopsTheFirstActivity() {
        assertEnds("delayed-cancelled", CANCELED);
    }

    @Test
    void aTaskSharesTheSequenceOfUuidsWithItsWorkflow() {
        String branch = "slow 9dcaf760-513b-3df2-b9d9-30db4512bc00";
        String last =
                branch + "@now own a3963fbe-5394-3398-bd72-517681316cc2@then 2eb0e6f4-1aa0-3bb3-888d-a29c0a46ff4c";
        assertCompletes("async", last + "@now", branch, last);
    }

    @Test
    void aFanOutRunsOnlyWhatHasNoResult() {
        assertThat(workflows.result("fan-out", String.class))
                .isEqualTo("[a@then, slow b@now, c@then, flaky d@now, slow e@now]");
        assertThat(desk.calls("fan-out")).containsExactlyInAnyOrder("slow b", "flaky d, attempt 2, from 7", "slow e");
    }

    @Test
    void anyReturnsTheTaskThatEnds() {
        assertCompletes("any-activity", "winner 0@now", "slow", "winner 0");
        assertCompletesWithCall("any-timer", "winner 1");
    }

    @Test
    void childrenReportToTheirParent() {
        go(Steps.class, "named-child");
        assertCompletes(
                "children",
                "only@then; children:0001 no scenario unknown; first@then slow@now last@now; true [go]@now; only@now");
        assertCompletes("children:0000", "only@then");
        assertEnds("children:0003", COMPLETED, "slow", "last");
        assertCompletesWithCall("children:0004", "only");
    }

    @Test
    void updatesKeepTheirRepliesEffectsAndTasks() {
        assertThat(add(Basket.class, "updates", "1", "repeated")).isEqualTo(1);
        assertThatThrownBy(() -> add(Basket.class, "updates", "2", "repeated"))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessage("no product");
        assertThat(add(Basket.class, "updates", "4", "mate")).isEqualTo(2);
        assertThat(workflows.query(Basket.class, "updates", Basket::products)).containsExactly("tea", "mate");

        go(Basket.class, "updates");
        String order = "order [tea, mate] 7b994a52-1229-3da7-8387-de100ef10222";
        assertThat(workflows.result("updates", String.class)).isEqualTo(order + "@now");
        assertThat(desk.calls("updates")).containsExactlyInAnyOrder("slow", order);
    }

    @Test
    void aWorkflowThatHasContinuedAsNewKeepsItsRepliesAndContinuesAgain() {
        assertThat(info("continued").tags()).isEqualTo(Map.of("runs-left", "1"));
        assertThat(add(Basket.class, "continued", "1", "repeated")).isEqualTo(2);

        go(Basket.class, "continued");
        eventually(() -> assertThat(info("continued").tags()).containsEntry("runs-left", "0"));
        assertThat(desk.calls("continued")).containsExactly("order [tea, mate] 1121de24-c61c-3cc8-8961-abc06cb3dda7");

        go(Basket.class, "continued");
        assertOrders("continued", "[tea, mate]", 2);
    }

    /** ann-1 and bob-1 have the slots. ann-2 waits for its key, and eve-1 and joe-1 wait for a slot, the first with an update. */
    @Test
    void aQueueKeepsItsSlotsKeysAndOrder() {
        go(Basket.Queued.class, "ann-2", "joe-1");
        assertArePending("ann-2", "eve-1", "joe-1");

        go(Basket.Queued.class, "bob-1");
        assertCompletesWithCall("bob-1", "order [] 315559f5-a3ae-3ad7-a539-80caab347c88");
        assertThat(add(Basket.Queued.class, "eve-1", "1", "repeated")).isEqualTo(1);
        assertArePending("ann-2", "joe-1");

        go(Basket.Queued.class, "eve-1");
        assertOrders("eve-1", "[tea]", 1);
        assertOrders("joe-1", "[]", 1);
        assertArePending("ann-2");

        go(Basket.Queued.class, "ann-1");
        assertCompletesWithCall("ann-1", "order [] ae55e298-2b86-3e7e-9d35-cae3bfa62442");
        assertOrders("ann-2", "[]", 1);
    }

    @Test
    void aQueueWithARateAdmitsTheNextWorkflow() {
        assertOrders("paced-2", "[]", 1);
        go(Basket.Paced.class, "paced-1");
        assertCompletesWithCall("paced-1", "order [] d33527ef-df13-3440-b30a-19c62ee5df0d");
    }

    @Test
    void aStoredCancellationWaitsForTheActivityOrChildAndCompensates() {
        assertEnds("cancel-in-flight", CANCELED, "slow", "undo first");
        assertEnds("cancel-child", CANCELED, "undo first");
        assertEnds("cancel-child:0001", CANCELED, "slow", "undo first");
    }

    @Test
    void aCancelledWorkflowFinishesItsCleanup() {
        assertEnds("cancel-cleanup", CANCELED, "slow cleanup", "unlock", "undo first");
    }

    @Test
    void aNewCancellationCompensatesStoredSteps() {
        workflows.cancel("cancel-later");
        assertEnds("cancel-later", CANCELED, "undo first");
    }

    @Test
    void onlyTheRemainingCompensationsRun() {
        assertEnds("slow-undo", FAILED, "slow undo", "undo first");
        assertEnds("flaky-undo", FAILED, "flaky undo, attempt 2, from 7", "undo first");
        assertEnds("refused-undo", FAILED, "refused undo, attempt 2", "undo first");
        assertThatThrownBy(() -> workflows.result("slow-undo", String.class)).hasMessageContaining("sold out");
        assertCompletes("compensate", "last@now", "slow undo", "undo first", "last");
    }

    @Test
    void theOutboxDeliversItsStartsSignalsAndCancellations() {
        assertCompletesWithCall("outbox-start", "true [a, go]");
        assertThat(info("outbox-start").tags()).isEqualTo(Map.of("customer", "7"));
        assertEnds("outbox-cancel", CANCELED, "undo first");
    }

    @Test
    void whatTheOutboxHasDeliveredButNotDeletedArrivesOnce() {
        assertCompletesWithCall("outbox-signal", "true [relayed, go]");
        go(Steps.class, "outbox-relayed");
        assertCompletesWithCall("outbox-relayed", "true [go]");
    }

    @Test
    void workflowsThatHadEndedKeepTheirOutcome() {
        assertCompletes("completed", "reserve 33360a63-5e38-37e7-8de7-a7e42887ab6e@then");
        assertEnds("failed", FAILED);
        assertThatThrownBy(() -> workflows.result("failed", String.class)).hasMessageContaining("no scenario unknown");
        assertEnds("cancelled", CANCELED);
        assertEnds("terminated", TERMINATED);
    }

    @Test
    void theIndexFindsWorkflowsByNameStatusAndTag() {
        assertThat(workflows.find(WorkflowCriteria.named("Steps").status(TERMINATED), 10))
                .extracting(WorkflowInfo::id)
                .containsExactly("terminated");
        assertThat(workflows.find(WorkflowCriteria.all().tag("city", "Zürich"), 10))
                .extracting(WorkflowInfo::id)
                .containsExactlyInAnyOrder("delayed", "delayed-cancelled");
    }

    /** 89d4ba38 wrote the files with {@code inlay workflow export once} and {@code updates}, just before the crash. */
    @Test
    void exportedHistoriesReplay() {
        shop.getAutowireCapableBeanFactory()
                .createBean(TestWorkflows.class)
                .assertReplays("file:fixtures/89d4ba38/workflow-export-*.json");
    }

    /** Results that plain Java would not have. An open workflow may have acted on them, so it keeps them even if new ones do not. */
    @Nested
    class QuirksOfTheRelease {

        @Test
        void anyPicksAmongEndedTasksByTheirPlaceInTheList() {
            go(Branches.class, "any-order");
            assertCompletesWithCall("any-order", "late@then late@then");
        }

        @Test
        void aComputationInsideAsyncIsIgnored() {
            go(Branches.class, "computing");
            assertCompletes("computing", "charge 500@then receipt 500 700@now", "mate for 700", "receipt 500 700");
        }

        @Test
        void aCatchInsideAsyncNeverRuns() {
            go(Branches.class, "catching");
            assertCompletesWithCall("catching", "caught outside");
        }

        @Test
        void theFailureOfATaskThatNobodyJoinsIsIgnored() {
            assertCompletes("unjoined", "returned", "slow");
        }

        @Test
        void aCancellationSkipsTheNextCallEvenInAFinallyBlock() {
            assertEnds("cancel-finally", CANCELED, "slow", "undo first");
        }

        @Test
        void aRerunRepeatsTheUuidsOfItsSource() {
            go(Steps.class, "rerun");
            assertCompletes(
                    "rerun",
                    "reserve 33360a63-5e38-37e7-8de7-a7e42887ab6e@then",
                    "capture 33360a63-5e38-37e7-8de7-a7e42887ab6e",
                    "ship 9c773a7e-0787-3499-9ee5-2e59f5d43ea2",
                    "mail 3a1f1376-26bf-37e4-809e-0aebb15e167a");
        }

        @Test
        void aResultLosesItsZoneTheOrderOfItsSetAndTheDecimalsInItsMap() {
            go(Steps.class, "values");
            assertCompletes(
                    "values",
                    "2027-02-28 12.50 {fee=0.1} [ann@then, joe@then, zoe@now, bob@now, eve@now]",
                    "zoe",
                    "bob",
                    "eve");
        }
    }

    private static void go(Class<? extends Scenario> type, String... ids) {
        for (String id : ids) {
            workflows.signal(type, id, each -> each.send("go"));
        }
    }

    private static int add(Class<? extends Basket> type, String id, String updateId, String product) {
        return requireNonNull(workflows.update(type, id, updateId, basket -> basket.add(product)));
    }

    private static WorkflowInfo info(String id) {
        return requireNonNull(workflows.get(id), id);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).untilAsserted(assertion);
    }

    /** @param calls all that it has made since the fixture was opened */
    private static void assertEnds(String id, WorkflowStatus status, String... calls) {
        // First without the client, whose call could wake a workflow that its stored reminder does not wake.
        eventually(
                () -> assertThat(desk.calls(id)).as("the calls of %s", id).hasSizeGreaterThanOrEqualTo(calls.length));
        eventually(() -> {
            WorkflowInfo info = info(id);
            assertThat(info.status())
                    .as("%s (stuck: %s)", id, info.stuckReason())
                    .matches(WorkflowStatus::hasEnded, "ended");
        });
        assertThat(info(id).status()).as(id).isEqualTo(status);
        assertThat(desk.calls(id)).as("the calls of %s", id).containsExactly(calls);
    }

    private static void assertCompletes(String id, String result, String... calls) {
        assertEnds(id, COMPLETED, calls);
        assertThat(workflows.result(id, String.class)).as(id).isEqualTo(result);
    }

    /** The workflow makes one more call, and returns its result. */
    private static void assertCompletesWithCall(String id, String call) {
        assertCompletes(id, call + "@now", call);
    }

    /** For a run whose code had not begun, so that any UUID is right. */
    private static void assertOrders(String id, String products, int calls) {
        assertThat(workflows.result(id, String.class)).as(id).startsWith("order " + products + " ");
        assertThat(desk.calls(id)).as("the calls of %s", id).hasSize(calls);
    }

    private static void assertArePending(String... ids) {
        assertThat(ids).allSatisfy(id -> assertThat(info(id).status()).isEqualTo(PENDING));
    }
}
