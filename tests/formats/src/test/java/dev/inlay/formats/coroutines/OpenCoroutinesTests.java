package dev.inlay.formats.coroutines;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The workflows that 29c4e4d7 has left open in a crash, with version 2 of the executor, continue half an hour later. Each expected value is what
 * that release yields when it continues them itself. Each test has workflows of its own, and those named {@code compact-…} have a compact history.
 */
@Timeout(120)
class OpenCoroutinesTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DATABASE = "jdbc:h2:mem:open-coroutines;DB_CLOSE_DELAY=-1;USER=sa";

    private static ConfigurableApplicationContext shop;
    private static BlockingWorkflowClient workflows;
    private static Desk desk;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException, SQLException {
        Path file = folder.resolve("state.db");
        try (Connection state = DriverManager.getConnection("jdbc:sqlite:" + file);
                Connection database = DriverManager.getConnection(DATABASE);
                Statement statement = database.createStatement()) {
            new Fixture("29c4e4d7/open-workflows.sql").loadInto(state);
            new Fixture("29c4e4d7/open-workflows-h2.sql").loadInto(database);
            // Otherwise the relay would wait for the lease of the writer to end.
            statement.execute("DELETE FROM inlay_outbox_lease");
        }
        shop = Shop.start(file, DATABASE, StoppedClock.at("2026-11-02T08:30:00Z"));
        workflows = shop.getBean(WorkflowClient.class).blocking();
        desk = shop.getBean(Desk.class);
    }

    @AfterAll
    static void close() {
        desk.releaseAll();
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"branches", "compact-branches"})
    void branchesContinueFromAnActivityATimerAndACondition(String id) {
        finish(Parallel.class, id, "slow b", "slow a2");
        go(Parallel.class, id);
        assertCompletes(
                id,
                "a1@then, refused@then, slow b@now, slow a2@now, nested@now, computed 18",
                "slow b",
                "slow a2",
                "a3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wake-order | c e6b9af9f, a d9290d32, b 4ed3cf43, run c190200a | c f9a07101, a ef63a597, b f1d071d8, run 39598e32",
                "compact-wake-order | c 34baef1d, a 33309bd2, b dfa621ba, run b5ce2f24 | c d0b60673, a 79662737, b 076a7990, run 96f42745"
            })
    void branchesThatWaitForOneConditionKeepTheirOrderAndTheirUuids(String id, String before, String after) {
        go(Parallel.class, id);
        assertCompletes(id, "slow c@then, slow a@then, slow b@then, " + before + ", " + after);
    }

    @ParameterizedTest
    @ValueSource(strings = {"any-order", "compact-any-order"})
    void anyPicksTheTaskThatHasEndedFirst(String id) {
        go(Parallel.class, id);
        assertCompletes(id, "early@then, early@then");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loser", "compact-loser"})
    void theLoserOfAnyRunsItsFinallyBlock(String id) {
        go(Parallel.class, id);
        assertCompletes(id, "winner@then", "unlock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"task-cancelled", "compact-task-cancelled"})
    void theAttemptOfACancelledTaskIsNotRepeated(String id) {
        assertCompletes(id, "unlock@now, caught@now", "unlock", "caught");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postponed", "compact-postponed"})
    void aResultStaysBehindTheSignalThatHasOvertakenIt(String id) {
        release(id, "slow signal");
        assertCompletes(id, "slow@then, slow signal@now", "slow signal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"values", "compact-values"})
    void aResultKeepsItsZoneSubtypeDecimalsAndOrder(String id) {
        go(Parallel.class, id);
        assertCompletes(
                id,
                "Invoice[due=2027-03-01T00:00+01:00[Europe/Berlin], payment=Card[number=42],"
                        + " extras={fee=0.10}, sellers=[zoe, ann, eve, bob]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"messages", "compact-messages"})
    void aDetachedWorkflowGetsEachSignalOnce(String id) {
        go(Parallel.class, id);
        assertCompletes(id, "sent@now", "sent");
        assertCompletes(id + "-detached", "[once, go]");
    }

    /** The handlers for 1 and 20 wait for their second activity, and that for 300 for its first. */
    @ParameterizedTest
    @ValueSource(strings = {"interleaved", "compact-interleaved"})
    void handlersKeepInterleavingWithEachOtherAndWithNewOnes(String id) {
        finish(Account.class, id, "slow book 1", "slow check 300");
        workflows.signal(Account.class, id, account -> account.deposit(50000));
        finish(Account.class, id, "slow book 20", "slow check 50000", "slow book 300");
        assertThat(update(id, "4000", account -> account.transfer(-1))).isEqualTo(4000);
        assertThat(update(id, "20", account -> account.transfer(-1))).isEqualTo(20);

        go(Account.class, id);
        release(id, "slow book 50000");
        assertCompletes(
                id,
                "slow check 20@then, slow check 4000@then, slow book 4000@then, slow check 1@then,"
                        + " slow book 1@now, slow check 300@now, slow book 20@now, slow check 50000@now,"
                        + " slow book 300@now, slow book 50000@now, balance 50020",
                "slow book 1",
                "slow book 20",
                "slow check 300",
                "slow book 300",
                "slow check 50000",
                "slow book 50000");
    }

    /** The update for the fee of 2 has failed after it had waited, so its change stays. */
    @ParameterizedTest
    @ValueSource(strings = {"condition", "compact-condition"})
    void anUpdateThatWaitsForAConditionContinuesAfterALaterHandler(String id) {
        assertThatThrownBy(() -> update(id, "fee", account -> account.charge(-1)))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessageEndingWith("refused@then");

        release(id, "slow book 10");
        assertCompletes(id, "slow check 10@then, slow book 10@now, pay 5@now, balance 3", "slow book 10", "pay 5");
        assertThat(update(id, "pay", account -> account.withdraw(-1))).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"handler-timer", "compact-handler-timer"})
    void theTimerOfAHandlerFires(String id) {
        assertCompletes(id, "paid false, remind@now, balance 0", "remind");
    }

    @ParameterizedTest
    @ValueSource(strings = {"returned", "compact-returned"})
    void aHandlerEndsAfterTheRunMethodHasReturned(String id) {
        release(id, "slow check 1");
        release(id, "slow book 1");
        assertCompletes(id, "balance 0", "slow check 1", "slow book 1");
    }

    @Test
    void anAttemptThatHasOverwrittenOthersKeepsItsNumberAndIdempotencyKey() {
        String id = "compact-overwritten";
        assertCompletes(id, "flaky done@then, flaky in flight@now, last@now", "flaky in flight, attempt 41", "last");
        assertThat(desk.idempotencyKey(id, "flaky in flight")).isEqualTo("367b4a5d-2f87-3e91-a51e-ae453c1dc1f3");
    }

    @Test
    void overwrittenAttemptsCountTowardsTheLimitOfTheirCall() {
        assertCompletes("attempts", "broken@now", "flaky and broken, attempt 41");
    }

    @ParameterizedTest
    @ValueSource(strings = {"caught", "compact-caught"})
    void aCaughtCancellationIsNotThrownAgain(String id) {
        finish(Trip.class, id, "slow branch");
        go(Trip.class, id);
        assertCompletes(id, "caught@then, slow branch@now, last@now", "slow branch", "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"withdrawn", "compact-withdrawn"})
    void anActivityThatWasCancelledBeforeItBeganNeverRuns(String id) {
        release(id, "slow caught");
        assertCompletes(id, "slow caught@now", "slow caught");
    }

    @ParameterizedTest
    @ValueSource(strings = {"finally", "compact-finally"})
    void aStoredCancellationSparesAFinallyBlock(String id) {
        release(id, "slow unlock");
        assertEnds(id, WorkflowStatus.CANCELED, "slow unlock", "undo");
        assertThat(desk.calls(id)).endsWith("undo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"uncancellable", "compact-uncancellable"})
    void aStoredCancellationComesAfterAnUncancellableBlock(String id) {
        go(Trip.class, id);
        assertEnds(id, WorkflowStatus.CANCELED, "protected", "undo");
        assertThat(desk.calls(id)).endsWith("undo");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deadline",
                "compact-deadline",
                "deadline-continued",
                "compact-deadline-continued",
                "deadline-past",
                "compact-deadline-past"
            })
    void aWorkflowCompensatesAndFailsAfterItsDeadline(String id) {
        release(id, "slow undo");
        assertEnds(id, WorkflowStatus.FAILED, "slow undo");
        assertThatThrownBy(() -> workflows.result(id, String.class))
                .hasMessageContaining("has not ended within its timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deadline-far", "compact-deadline-far"})
    void aWorkflowCompletesBeforeItsDeadline(String id) {
        go(Trip.class, id);
        assertCompletes(id, "first@then");
    }

    @ParameterizedTest
    @CsvSource({"retried, 6873ca43-5bcd-3801-98b6-b8056a2c4946", "compact-retried, f93c532c-6b19-3009-8b7e-07ee110a4092"
    })
    void aRetriedWorkflowKeepsTheIdempotencyKeyOfItsFailedStep(String id, String key) {
        release(id, "slow bug");
        assertCompletes(id, "first@then, slow bug@now", "slow bug");
        assertThat(desk.idempotencyKey(id, "slow bug")).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "children, 663ea567-54a7-3e8f-95d5-1d375dd8b097, 6191a2ac-0b3b-3137-b65c-6335aa8335c8",
        "compact-children, 68302c24-b4d6-3275-9d28-e14a418f7389, bb326be9-b45e-314d-ada3-809dc97f2076"
    })
    void aRetriedWorkflowKeepsItsChildrenAndUuids(String id, String before, String after) {
        release(id + "-named", "slow bug");
        assertCompletes(
                id,
                "reserve %s@then, first child@then, before@then, slow bug@now, last child@now, ship %s@now"
                        .formatted(before, after),
                "ship " + after);
        assertCompletes(id + ":0001", "first child@then");
        assertCompletes(id + "-named", "before@then, slow bug@now", "slow bug");
        assertCompletes(id + ":2:0003", "last child@now", "last child");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start-over", "compact-start-over"})
    void aWorkflowThatHasStartedOverReplacesTheChildOfItsFailedRun(String id) {
        release(id, "slow");
        assertCompletes(id, "early child@then, slow@now, bug@now", "slow");
        assertCompletes(id + "-early", "early child@then");
        assertCompletes(id + "-late", "bug@now", "bug");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "compact-failed"})
    void aFailedWorkflowCanBeRetriedFromItsFailedStep(String id) {
        workflows.retry(id);
        assertCompletes(id, "first@then, bug@now, last@now", "bug", "last");
    }

    @Test
    void aHistoryWithBothLayoutsContinues() {
        release("mixed", "slow");
        assertCompletes("mixed", "first@then, [go], second@then, slow@now", "slow");
    }

    @Test
    void aQueueAdmitsByPriorityAndThenByArrival() {
        List<String> order = List.of("holder", "high-1", "high-2", "middle", "low-1", "low-2");
        for (int i = 0; i < order.size(); i++) {
            assertThat(order.subList(i + 1, order.size()))
                    .allSatisfy(id -> assertThat(info(id).status()).isEqualTo(WorkflowStatus.PENDING));
            release(order.get(i), "slow");
            assertCompletes(order.get(i), "slow@now", "slow");
        }
    }

    @Test
    void theOutboxDeliversSignalsWithOneStart() {
        assertCompletes("outbox", "[東京, go], last@now", "last");
        assertThat(info("outbox").tags()).isEqualTo(Map.of("city", "Zürich"));
    }

    private static void go(Class<? extends Scenario> type, String id) {
        workflows.signal(type, id, each -> each.send("go"));
    }

    private static int update(String id, String updateId, Function<Account, Integer> update) {
        return requireNonNull(workflows.update(Account.class, id, updateId, update));
    }

    /** Waits for a slow call, and lets it return. */
    private static void release(String id, String call) {
        eventually(() -> assertThat(desk.calls(id)).as("the calls of %s", id).contains(call));
        desk.release(id, call);
    }

    /** Gives the workflow the results of slow calls in this order. */
    private static void finish(Class<? extends Scenario> type, String id, String... calls) {
        for (String call : calls) {
            release(id, call);
            eventually(() -> {
                String trace = workflows.query(type, id, Scenario::trace);
                assertThat(trace).contains(call + "@now");
            });
        }
    }

    private static WorkflowInfo info(String id) {
        return requireNonNull(workflows.get(id), id);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .untilAsserted(assertion);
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
        assertThat(desk.calls(id)).as("the calls of %s", id).containsExactlyInAnyOrder(calls);
    }

    private static void assertCompletes(String id, String result, String... calls) {
        assertEnds(id, WorkflowStatus.COMPLETED, calls);
        assertThat(workflows.result(id, String.class)).as(id).isEqualTo(result);
    }
}
