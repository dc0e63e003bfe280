package dev.inlay.formats.bakery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WaitingWork;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.job.model.SearchTags;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The work that an application with {@code inlay.defaults=3} has left in a crash continues half an hour later, on changed code. The first
 * lines of {@code after-29c4e4d7/bakery.sql} list that work. Each test has work of its own.
 */
public abstract class StoredBakeryKit extends OpenedBakery {

    @Test
    final void theTasksOfAConcurrencyKeyRunInTheOrderOfTheirDueTimes() {
        // They may overtake the task that the crash has cut off.
        eventually(() -> assertThat(calls.of("north")).hasSize(4));
        assertThat(calls.of("north"))
                .contains("slow rye of north")
                .containsSubsequence("first of north", "second of north", "third of north");
    }

    @Test
    final void aDuplicateTakesThePlaceOfTheTaskThatTheCrashHasCutOff() {
        eventually(
                () -> assertThat(jobs.status("inlay.task:Oven.bake:key.dough")).isNull());
        assertCalls("followed", "new of north");
    }

    @Test
    final void tasksThatWereCommittedJustBeforeTheCrashKeepTheirOptions() {
        assertCalls("replaced", "new of north");
        assertCalls("again", "new of north");
        eventually(() -> assertThat(calls.of("committed"))
                .containsExactlyInAnyOrder("with key of north", "without key of north"));
        eventually(
                () -> assertThat(jobs.status("inlay.task:Oven.bake:key.menu")).isNull());
    }

    @Test
    final void anArgumentInTheNeutralFormArrivesWhole() {
        assertCalls("deliver", "2026-11-03T06:30:05.123456");
    }

    @Test
    final void theStoredContractHoldsBackATaskWhoseFieldWasRenamed() {
        eventually(() -> assertThat(runtime.client(Contracts.class).waiting())
                .filteredOn(work -> work.name().equals("Oven.stick"))
                .extracting(WaitingWork::cure)
                .singleElement()
                .asString()
                .contains("@JsonAlias(\"text\")"));
        assertThat(calls.of("stick")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1001            | SUCCEEDED | pretzel-1       | Pretzel for order 1001 | [\"pretzel\",\"done\"]",
                "pretzel-1       | SUCCEEDED | pretzel-1       | Pretzel for order 1001 | [\"pretzel\",\"done\"]",
                "2002            | SCHEDULED |                 | Bun for order 2002     | [\"bun\",\"later\"]",
                "3003            | SCHEDULED | ann@example.com | Tart for order 3003    | [\"tart\",\"later\"]",
                "ann@example.com | SCHEDULED | ann@example.com | Tart for order 3003    | [\"tart\",\"later\"]"
            })
    final void aTaskIsFoundByItsKeyAndByItsLabel(
            String text, TaskState state, String key, String label, String arguments) {
        assertThat(jobs.search(TaskQuery.matching(text).withMethod("Oven.bake")).tasks())
                .filteredOn(task -> task.label() != null)
                .extracting(TaskInfo::state, TaskInfo::key, TaskInfo::label, TaskInfo::arguments)
                .containsExactly(tuple(state, key, label, arguments));
    }

    /** It has failed 13 days ago, so only the stored retention keeps it. */
    @Test
    final void aFailedTaskKeepsItsTraceAndItsCallOfOnFailureAndCanBeRetried() {
        String name = "inlay.task:Oven.glaze:key.cake-7";
        List<TaskInfo> failed = jobs.search(TaskQuery.matching("4711").withState(TaskState.FAILED))
                .tasks();
        assertThat(failed)
                .extracting(TaskInfo::name, TaskInfo::time, TaskInfo::failedAttempts, TaskInfo::label)
                .containsExactly(tuple(name, Instant.parse("2026-10-20T08:00:00Z"), 1, "Cake for order 4711"));
        TaskInfo.Failure failure = requireNonNull(failed.get(0).failure());
        assertThat(failure.reason()).isEqualTo("IllegalStateException: no sugar in 東京");
        assertThat(failure.stackTrace()).contains("at dev.inlay.formats.bakery.Oven.glaze(");
        // The search computes the same tag to find a task among any number of them.
        assertThat(failure.id()).startsWith(SearchTags.of("cake-7"));

        jobs.resume("Oven.notGlazed");
        assertCalls("notGlazed", "bug cake of north: " + name + ", 1, java.lang.IllegalStateException, no sugar in 東京");

        assertThat(runtime.client(FailedTriggers.class).retry(failure.id()).block(LIMIT))
                .isOne();
        assertCalls("glaze", "bug cake of north");
    }

    @Test
    final void aDormantScheduleMakesUpForItsFirstMissedTimeUnderItsFormerName() {
        assertCalls("clean", "2026-10-21T03:00:00Z");
    }

    @Test
    final void aDeclaredJobKeepsItsDueTimeUnderItsFormerName() {
        assertCalls("brush", "2026-11-02T08:15:00Z");
    }

    @Test
    final void aNamedJobThatWasRunningRunsAgain() {
        assertCalls("count", "slow coins");
    }

    @Test
    final void editedRemindersCountFromTheirCreationAndRepeatNoCall() {
        BlockingActorClient actors = bakery.getBean(BlockingActorClient.class);
        ActorKey card = new ActorKey("Card", "7");

        assertThat(actors.invoke(card, "stamp", null, Integer.class)).isEqualTo(2);

        assertCalls("card", "expire");
    }

    @Test
    final void anUnreadableEventKeepsTheLettersOfItsReasonAndCanBeReplayed() {
        RawTopicClient topics = runtime.client(RawTopicClient.class);
        assertThat(topics.deadLetters("pubsub", "wishes", 10).block(LIMIT))
                .map(letter -> DeadLetterMetadata.textOfReason(
                        requireNonNull(letter.metadata().get(DeadLetterMetadata.REASON))))
                .singleElement()
                .asString()
                .contains("Zopf für 東京");

        topics.replay("pubsub", "wishes").block(LIMIT);

        assertCalls("wish", "Zopf für 東京");
    }

    @Test
    final void theInboxKnowsLongIdsAndThoseThatDifferInATrailingSpace() {
        Inbox inbox = bakery.getBean(Inbox.class);
        List<String> ids = List.of("x".repeat(500) + "1", "x".repeat(500) + "2", "bill", "bill ", "bill  ");

        List<String> unknown = new TransactionTemplate(bakery.getBean(PlatformTransactionManager.class))
                .execute(status -> ids.stream().filter(inbox::firstTime).toList());

        assertThat(unknown).containsExactly(ids.get(1), "bill  ");
    }

    @Test
    final void stateKeepsItsOrderAndItsDigits() {
        assertThat(bakery.getBean(BlockingStateClient.class)
                        .get("prices", new TypeRef<Map<String, BigDecimal>>() {})
                        .orElseThrow())
                .containsExactly(
                        entry("rye bread", new BigDecimal("4.10")),
                        entry("bun", new BigDecimal("0.123456789012345678901")));
    }

    @Test
    final void aWorkflowBindsArgumentsByNameAndRecognizesARenamedException() {
        assertCompletes(
                "order",
                "2026-11-03T06:30:05.123456 to 2026-11-04T06:30:05.123456, no flour true, Seeweg in Zürich,"
                        + " slow box with rye@now, shortage true");
        assertCalls("order", "slow box with rye");
    }

    @Test
    final void handlersKeepExcludingEachOther() {
        assertCalls("handlers", "slow a", "booked a", "b", "booked b", "c", "booked c");
        String reply = workflows.update(Till.class, "handlers", "c", till -> till.pay("again"));
        assertThat(reply).isEqualTo("paid c");

        workflows.signal(Till.class, "handlers", Till::go);
        assertCompletes("handlers", "slow a@now, booked a@now, b@now, booked b@now, c@now, booked c@now");
    }

    @Test
    final void branchesGetALockInTheirOrder() {
        assertCompletes("lock", "slow a@now, booked a@now, b@now, booked b@now, c@now, booked c@now");
    }

    @Test
    final void aStrictRunStillTellsTheFailureOfASignalFromItsOwn() {
        workflows.signal(Till.class, "strict", Till::go);
        assertCompletes("strict", "caught IllegalStateException");
    }

    @Test
    final void aRunThatHasCaughtItsTimeoutAndACancellationContinues() {
        workflows.signal(Till.class, "interrupted", Till::go);
        assertCompletes("interrupted", "caught TimeoutException, caught WorkflowCancellation");
    }

    @Test
    final void aRunThatHasReturnedAndRefusedASignalEndsAfterItsTask() {
        assertCompletes("returned", "returned");
        assertCalls("returned", "slow");
    }

    @Test
    final void anUpdateThatHasFailedBeforeARetryDoesNotBegin() {
        assertCalls("retried", "bug late", "booked bug late");
        assertThatThrownBy(() -> workflows.update(Till.class, "retried", "lost", till -> till.pay("lost")))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessage("the task was cancelled");

        workflows.signal(Till.class, "retried", Till::go);
        assertCompletes("retried", "bug late@now, booked bug late@now");
    }

    @Test
    final void theChildOfARetriedParentContinuesAtItsFailedStep() {
        assertCompletes("parent", "first@then, bug@now");
        assertCalls("resumed", "bug");
    }

    @Test
    final void aCancellationAndAPurgeReachTheChildrenOfAnEarlierRun() {
        List<String> tree = List.of("continued", "continued:0000", "left-open");
        assertThat(tree)
                .map(id -> info(id).status())
                .containsExactly(WorkflowStatus.RUNNING, WorkflowStatus.COMPLETED, WorkflowStatus.RUNNING);

        workflows.cancel("continued");
        assertEnds("continued", WorkflowStatus.CANCELED);
        assertEnds("left-open", WorkflowStatus.CANCELED);

        workflows.purge("continued");
        assertThat(tree).allSatisfy(id -> assertThat(workflows.get(id)).as(id).isNull());
    }
}
