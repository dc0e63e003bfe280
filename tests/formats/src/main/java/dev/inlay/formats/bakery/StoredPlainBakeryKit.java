package dev.inlay.formats.bakery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.state.BlockingStateClient;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The work that an application without {@code inlay.defaults} has left in a crash continues half an hour later, on changed code. The first
 * lines of {@code b3e8a4e5/plain-bakery.sql} list that work. Each test has work of its own.
 */
public abstract class StoredPlainBakeryKit extends OpenedBakery {

    protected StoredPlainBakeryKit() {
        super(Counter.class);
    }

    @Test
    final void stateKeepsTheOffsetOfATime() {
        assertThat(bakery.getBean(BlockingStateClient.class).get("pickup", Counter.Pickup.class))
                .contains(new Counter.Pickup(OffsetDateTime.parse("2026-11-03T00:30:00+01:00")));
    }

    @Test
    final void anActorKeepsItsState() {
        assertThat(bakery.getBean(BlockingActorClient.class)
                        .invoke(new ActorKey("Card", "7"), "stamp", null, Integer.class))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"running, slow rye of north", "waiting, bun of north", "committed, tart of north"})
    final void tasksRunWithTheirArgumentsAndTheirContext(String batch, String call) {
        assertCalls(batch, call);
    }

    @Test
    final void theJobAndTheEventOfTheLastTransactionArrive() {
        assertCalls("count", "coins");
        assertCalls("sold", "Zopf");
    }

    @Test
    final void aTaskThatHasSucceededIsFoundWithoutArguments() {
        assertThat(jobs.search(TaskQuery.matching("1001")).tasks())
                .extracting(TaskInfo::state, TaskInfo::key, TaskInfo::label, TaskInfo::arguments)
                .containsExactly(tuple(TaskState.SUCCEEDED, "pretzel-1", "Pretzel for order 1001", null));
    }

    @Test
    final void aFailedTaskWithoutARetentionCanBeRetried() {
        List<TaskInfo> failed = jobs.search(TaskQuery.matching("cake-8").withState(TaskState.FAILED))
                .tasks();
        assertThat(failed).extracting(TaskInfo::time).containsExactly(Instant.parse("2026-10-27T08:15:00Z"));
        TaskInfo.Failure failure = requireNonNull(failed.get(0).failure());
        assertThat(failure.reason()).isEqualTo("IllegalStateException: no paper");

        assertThat(runtime.client(FailedTriggers.class).retry(failure.id()).block(LIMIT))
                .isOne();

        assertCalls("wrap", "cake");
    }

    /** The next Monday that is a 13th is in September. */
    @ParameterizedTest
    @CsvSource({
        "stocktake, 2026-11-02T08:10:00Z, 2027-09-13T08:10:00Z",
        "air, 2026-11-02T08:20:00Z, 2026-11-03T01:20:00Z"
    })
    final void aDeclaredJobMakesUpForItsMissedTimeAndThenHasTheTimesOfSpring(String job, String missed, Instant next) {
        assertCalls(job, missed);
        assertNextTime(job, next);
    }

    @Test
    final void aJobThatAClientHasScheduledKeepsTheTimesOfDapr() {
        assertCalls("audit", "2026-11-02T08:05:00Z");
        assertNextTime("audit", Instant.parse("2026-11-09T08:05:00Z"));
    }

    @Test
    final void anInheritedMethodRunsItsTaskAndKeepsItsDueTime() {
        assertCalls("restock", "flour");
        assertCalls("dust", "2026-11-02T08:25:00Z");
    }

    @Test
    final void anInheritedMethodStaysPaused() {
        eventually(() -> assertThat(jobs.status("Counter.polish")).isNotNull());
        assertThat(jobs.paused()).contains("Counter.polish");
        assertThat(calls.of("polish")).isEmpty();

        jobs.resume("Counter.polish");

        assertCalls("polish", "2026-11-02T08:25:00Z");
    }

    /** The writer's mapper has dropped the seconds. */
    @Test
    final void aWorkflowContinuesWithTheValuesThatWereStored() {
        assertCompletes(
                "order", "2026-11-03T06:30 to 2026-11-04T06:30, no flour true, slow box with rye@now, shortage true");
        assertCalls("order", "slow box with rye");
    }

    @Test
    final void aWorkflowThatHasEndedKeepsItsResult() {
        assertCompletes("ended", "short");
    }

    @Test
    final void aHandlerThatHasOvertakenAnotherOneKeepsItsPlace() {
        String steps = "b@then, booked b@then, slow a@now, booked a@now";
        // Otherwise the next signal would overtake the handler, too.
        eventually(() ->
                assertThat(workflows.query(Till.class, "handlers", Till::steps)).isEqualTo(steps));

        workflows.signal(Till.class, "handlers", Till::go);

        assertCompletes("handlers", steps);
        assertCalls("handlers", "slow a", "booked a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"lenient | own failure", "lossy   | {grams=500}, last@now", "locked  | locked@then, last@now"})
    final void aStepThatANewRunWouldNotTakeReplaysAsItWasTaken(String id, String result) {
        Class<? extends Scenario> type = id.equals("lenient") ? Till.class : Recipe.class;

        workflows.signal(type, id, Scenario::go);

        assertCompletes(id, result);
    }

    private void assertNextTime(String job, Instant next) {
        eventually(() -> assertThat(jobs.status(job)).isNotNull().hasFieldOrPropertyWithValue("nextTime", next));
    }
}
