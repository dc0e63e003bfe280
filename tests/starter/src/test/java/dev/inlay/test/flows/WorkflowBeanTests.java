package dev.inlay.test.flows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.Mockito.when;

import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import dev.inlay.test.TestWorkflows;
import dev.inlay.test.flows.Travel.Desk;
import dev.inlay.test.flows.Travel.Flights;
import dev.inlay.test.flows.Travel.Trip;
import dev.inlay.test.flows.Travel.Visa;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowCallException.Reason;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** Workflows as an application writes and tests them. */
@InlayTest(
        startTime = "2030-01-07T08:00:00Z",
        properties = {
            "spring.main.web-application-type=none",
            "inlay.workflows.queues.visas.concurrency=2",
            "inlay.workflows.retention=400"
        })
class WorkflowBeanTests {

    private final BlockingWorkflowClient workflows;
    private final TestTime time;

    @MockitoBean
    private Flights flights;

    @Autowired
    WorkflowBeanTests(WorkflowClient client, TestTime time) {
        this.workflows = client.blocking();
        this.time = time;
        Desk.code = Function.identity();
    }

    private String start(String plan, int days) {
        return workflows.start(Trip.class, "trip", trip -> trip.run(plan, days));
    }

    private String result(String plan) {
        return workflows.result(start(plan, 2), String.class);
    }

    private static void assertRefused(Reason reason, String message, ThrowingCallable call) {
        assertThatExceptionOfType(WorkflowCallException.class)
                .isThrownBy(call)
                .withMessageContaining(message)
                .extracting(WorkflowCallException::reason)
                .isEqualTo(reason);
    }

    @Test
    void aWorkflowIsPurgedWhenItsRetentionIsOver() {
        start("sleep", 2);

        time.advance(Duration.ofDays(401));
        assertThat(workflows.applyRetention()).isZero();
        assertThat(workflows.get("trip")).isNotNull();

        time.advance(Duration.ofDays(2));
        assertThat(workflows.get("trip")).isNull();
    }

    @Test
    void aWorkflowSleepsThirtyDaysInVirtualTime() {
        start("sleep", 30);

        time.advance(Duration.ofDays(30).minusSeconds(1));
        assertThat(workflows.get("trip").status()).isEqualTo(WorkflowStatus.RUNNING);

        time.advance(Duration.ofSeconds(1));
        assertThat(workflows.get("trip").status()).isEqualTo(WorkflowStatus.COMPLETED);
        assertThat(workflows.result("trip", String.class)).isEqualTo("2030-02-06T08:00:00Z");
    }

    @Test
    void activitiesCanBeReactiveHaveTheirMdcAndSeveralArguments() {
        assertThat(result("styles")).isEqualTo("Booking[hotel=Ritz trip Desk.reactive, nights=[2]] 1");
    }

    /** Starts an activity that goes on for so long after its interrupt, and then sends a heartbeat. Returns what happens, with the second. */
    private List<String> startStubbornActivity(Duration delay) {
        List<String> events = new CopyOnWriteArrayList<>();
        Instant start = time.now();
        Consumer<String> note = text ->
                events.add(text + " " + Duration.between(start, time.now()).toSeconds());
        Desk.code = question -> {
            if (question.isEmpty()) {
                note.accept(catchThrowable(() -> time.sleep(Duration.ofHours(1)))
                        .getClass()
                        .getSimpleName());
                note.accept(catchThrowable(() -> {
                            time.sleep(delay);
                            ActivityContext.current().heartbeat(null);
                        })
                        .getClass()
                        .getSimpleName());
                throw new IllegalStateException("stopped");
            }
            note.accept(question);
            return "";
        };
        start("undone", 0);
        return events;
    }

    @Test
    void aTimedOutAttemptIsInterruptedAndAwaitedBeforeItsCompensation() {
        List<String> events = startStubbornActivity(Duration.ofSeconds(30));

        time.advance(Duration.ofMinutes(2));

        assertThat(events).containsExactly("InterruptedException 60", "CancellationException 90", "undo 90");
        assertThat(workflows.get("trip").status()).isEqualTo(WorkflowStatus.FAILED);
    }

    @Test
    void anAttemptThatHangsIsAwaitedOnlyUntilTheStopTimeout() {
        List<String> events = startStubbornActivity(Duration.ofMinutes(30));

        time.advance(Duration.ofMinutes(10));

        assertThat(events).containsExactly("InterruptedException 60", "undo 360");
    }

    @Test
    void aCancellationInterruptsAnAttemptAndAwaitsIt() {
        List<String> events = startStubbornActivity(Duration.ofSeconds(30));
        time.advance(Duration.ofSeconds(5));

        workflows.cancel("trip");
        time.advance(Duration.ofMinutes(2));

        assertThat(events).containsExactly("InterruptedException 5", "CancellationException 35", "undo 35");
        assertThat(workflows.get("trip").status()).isEqualTo(WorkflowStatus.CANCELED);
    }

    @Test
    void theFirstOfSeveralTasksWins() {
        assertThat(result("race")).isEqualTo("quick");
    }

    @Test
    void aMockStandsForTheActivitiesOfAnotherApplication() {
        when(flights.book("Oslo"))
                .thenThrow(new IllegalStateException("overbooked"))
                .thenReturn("SK 123");

        assertThat(result("fly")).isEqualTo("SK 123");
    }

    @Test
    void allAttemptsHaveOneIdempotencyKeyAndTheLastFailureFailsTheWorkflow() {
        List<ActivityContext> attempts = new CopyOnWriteArrayList<>();
        Desk.code = question -> {
            attempts.add(ActivityContext.current());
            throw new IllegalStateException("closed");
        };

        assertThatExceptionOfType(WorkflowFailure.class)
                .isThrownBy(() -> result("ask"))
                .withMessage("the activity 'Desk.ask' has failed: closed")
                .matches(failure -> failure.is(RuntimeException.class) && !failure.is(IllegalArgumentException.class));
        assertThat(attempts).extracting(ActivityContext::attempt).containsExactly(1, 2, 3);

        workflows.start(Trip.class, StartOptions.withId("trip").replaceEnded(), trip -> trip.run("ask", 0));
        time.awaitIdle();
        assertThat(attempts.stream().map(ActivityContext::idempotencyKey).distinct())
                .hasSize(2);
    }

    /** Repeated, because only some of these starts reach an activation that is just ending. */
    @RepeatedTest(60)
    void aRunThatReplacesOneThatHasJustEndedBeginsWithoutADelay() {
        AtomicInteger attempts = new AtomicInteger();
        Desk.code = question -> {
            attempts.incrementAndGet();
            throw new IllegalStateException("closed");
        };
        assertThatExceptionOfType(WorkflowFailure.class).isThrownBy(() -> result("ask"));

        workflows.start(Trip.class, StartOptions.withId("trip").replaceEnded(), trip -> trip.run("ask", 0));
        time.awaitIdle();

        assertThat(attempts).hasValue(4);
    }

    @Test
    void anExcludedExceptionAndAHugeResultAreNotRetried() {
        AtomicInteger attempts = new AtomicInteger();
        Desk.code = question -> attempts.incrementAndGet() == 1 ? "" + Integer.parseInt(question) : "x".repeat(3 << 20);

        assertThatThrownBy(() -> result("ask")).hasMessageContaining("For input string");
        workflows.purge("trip");
        assertThatThrownBy(() -> result("ask")).hasMessageContaining("inlay.max-body-size");
        assertThat(attempts).hasValue(2);
    }

    @Test
    void anAttemptResumesFromTheLastHeartbeat() {
        Desk.code = any -> {
            ActivityContext context = ActivityContext.current();
            int done = Objects.requireNonNullElse(context.progress(Integer.class), 0) + 10;
            context.heartbeat(done);
            if (done < 30) {
                throw new IllegalStateException("interrupted");
            }
            return done + " in attempt " + context.attempt();
        };

        assertThat(result("resume")).isEqualTo("30 in attempt 3");
    }

    @Test
    void aQuerySeesTheUpdatesBeforeItAlsoAfterTheEnd() {
        start("invite", 0);
        assertThat(workflows.<Trip, Integer>update(Trip.class, "trip", trip -> trip.invite("Ada")))
                .isOne();
        List<String> before = workflows.query(Trip.class, "trip", Trip::guests);

        workflows.signal(Trip.class, "trip", Trip::confirm);

        assertThat(workflows.result("trip", String.class)).isEqualTo("[Ada]");
        assertThat(before).containsExactly("Ada").isEqualTo(workflows.query(Trip.class, "trip", Trip::guests));
        String first = workflows.query(Trip.class, "trip", trip -> trip.guests().get(0));
        assertThat(first).isEqualTo("Ada");
    }

    @Test
    void aWorkflowThatWasTerminatedOrHasNotBegunCanBeQueried() {
        workflows.start(
                Trip.class,
                StartOptions.withId("later").startAt(time.now().plusSeconds(60)),
                trip -> trip.run("invite", 0));
        start("invite", 0);
        workflows.terminate("trip");

        assertThat(Stream.of("later", "trip").map(id -> workflows.query(Trip.class, id, Trip::guests)))
                .containsExactly(List.of(), List.of());
        assertThatThrownBy(() -> workflows.result("trip", String.class))
                .hasMessage("the workflow 'trip' was terminated");
    }

    @Test
    void aSearchFindsTheTagsOfTheStartAndOfTheCode() {
        workflows.start(Trip.class, StartOptions.withId("a").tag("guest", "7"), trip -> trip.run("invite", 0));
        workflows.start(Trip.class, StartOptions.withId("b").tag("guest", "7"), trip -> trip.run("sleep", 1));
        time.advance(Duration.ofSeconds(2));

        assertThat(workflows.find(
                        WorkflowCriteria.named("Trip")
                                .status(WorkflowStatus.RUNNING)
                                .tag("guest", "7")
                                .tag("plan", "sleep"),
                        10))
                .extracting(WorkflowInfo::id)
                .containsExactly("b");
        assertThat(workflows.find(WorkflowCriteria.all(), 1)).hasSize(1);
    }

    @Test
    void aQueueHasTheLimitOfItsProperties() {
        Stream.of("a", "b", "c").forEach(id -> workflows.start(Visa.class, id, Visa::run));

        time.advance(Duration.ofMinutes(59));
        assertThat(workflows.find(WorkflowCriteria.all().status(WorkflowStatus.PENDING), 10))
                .hasSize(1);

        time.advance(Duration.ofMinutes(62));
        assertThat(workflows.find(WorkflowCriteria.all().status(WorkflowStatus.COMPLETED), 10))
                .hasSize(3);
    }

    @Test
    void codeThatIsNotDeterministicStallsInATest() {
        Travel.CHANGES.set(0);
        Desk.code = question -> "";
        start("random", 0);
        time.awaitIdle();

        assertThat(workflows.get("trip").stuckReason())
                .contains("step 1 is the activity 'Desk.ask' in the history, but the code ends");
    }

    @Test
    void aCallThatCannotSucceedSaysWhy() {
        start("ask", 0);
        time.awaitIdle();

        assertRefused(Reason.ALREADY_EXISTS, "the workflow 'trip' exists already", () -> start("ask", 0));
        assertThat(workflows.start(
                        Trip.class, StartOptions.withId("trip").unlessExists(), trip -> trip.run("sleep", 1)))
                .isEqualTo("trip");
        assertRefused(
                Reason.ENDED,
                "the workflow 'trip' has ended",
                () -> workflows.signal(Trip.class, "trip", Trip::confirm));
        assertRefused(
                Reason.NOT_FOUND, "the workflow 'typo' does not exist", () -> workflows.result("typo", String.class));
        assertRefused(
                Reason.INVALID, "the instance id is not allowed", () -> workflows.start(Visa.class, "a/b", Visa::run));
        assertRefused(Reason.INVALID, "half of inlay.max-body-size", () -> start("x".repeat(3 << 20), 0));
        workflows.start(Visa.class, "visa", Visa::run);
        assertRefused(
                Reason.INVALID,
                "the id belongs to a workflow 'Visa'",
                () -> workflows.signal(Trip.class, "visa", Trip::confirm));
        assertRefused(Reason.NOT_ENDED, "has not ended", () -> workflows.purge("visa"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> workflows.signal(Trip.class, "trip", Trip::guests))
                .withMessageContaining("expected: one method with @Signal");
        assertThat(workflows.get("typo")).isNull();
    }

    @Test
    void exportedHistoriesAreReplayed(@Autowired TestWorkflows histories) {
        histories.assertReplays("classpath:histories/fits-*.json");

        assertThatThrownBy(() -> histories.assertReplays("classpath:histories/*.json"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("renamed.json: step 0 is the activity 'Desk.inquire' in the history")
                .hasMessageNotContaining("fits-");
        assertThatThrownBy(() -> histories.assertReplays("classpath:histories/*.yaml"))
                .hasMessageContaining("there is no history");
    }
}
