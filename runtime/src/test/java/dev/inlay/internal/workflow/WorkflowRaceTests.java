package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.workflow.core.Admission;
import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStalledEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskCompletedEvent;
import dev.inlay.protocol.internal.workflow.WorkItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;

/** Events that overtake each other. */
class WorkflowRaceTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimerFiresOnTimeAfterALateWriteHasReplacedItsReminder(boolean isOfEarlierGeneration) {
        Lab lab = new Lab(1, 2, Lab.settings(true));
        lab.workflows.put("nap", flow -> {
            flow.join(flow.timer(MINUTE));
            return isOfEarlierGeneration && flow.input().isEmpty() ? flow.continueAsNew("again") : "awake";
        });
        List<JobSpec> timers = new ArrayList<>();
        lab.scheduler.onAdd = job -> {
            if (!job.key().name().startsWith(Reminders.TIMER)) {
                return;
            }
            timers.add(job);
            if (!isOfEarlierGeneration && timers.size() == 1) {
                // The step is repeated, and gives the timer another time.
                lab.killAll();
            }
        };
        lab.client().start(Lab.request("nap", "a", "")).onErrorComplete().subscribe();
        for (int second = 0; second < 120 && timers.size() < 2; second++) {
            lab.pass(Duration.ofSeconds(1));
        }
        assertThat(timers).hasSize(2);
        assertThat(timers.get(0).key()).isEqualTo(timers.get(1).key());
        Instant due = Instant.parse(timers.get(1).dueTime());

        lab.scheduler.add(timers.get(0));

        assertThat(lab.output("a")).isEqualTo("awake");
        assertThat(Events.instant(lab.status("a").getLastUpdatedAt())).isBetween(due, due.plusSeconds(2));
        lab.pass(MINUTE);
        assertThat(lab.scheduler.names()).isEmpty();
    }

    @Test
    void anActivityRunsAfterALateWriteHasReplacedItsReminder() {
        Lab lab = new Lab(1, 2, Lab.settings(true));
        // As Dapr's SDK for Go, which gives the activity another id when its step is repeated.
        lab.workflows.put(
                "job",
                flow -> flow.join(flow.begin(action -> action.getScheduleTaskBuilder()
                        .setName("echo")
                        .setTaskExecutionId("attempt-" + lab.workflowTasks)
                        .setInput(StringValue.of("done")))));
        List<JobSpec> reminders = new ArrayList<>();
        lab.scheduler.onAdd = job -> {
            boolean isOfActivity = job.key().name().equals("run-activity");
            lab.scheduler.delay = isOfActivity ? MINUTE : Duration.ZERO;
            if (isOfActivity) {
                reminders.add(job);
                if (reminders.size() == 1) {
                    lab.killAll();
                }
            }
        };
        lab.client().start(Lab.request("job", "a", "")).onErrorComplete().subscribe();
        lab.pass(Duration.ofSeconds(50));
        assertThat(reminders).hasSize(2);

        lab.scheduler.add(reminders.get(0));

        assertThat(lab.output("a")).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSignalOrItsTimeoutWinsAlsoInTheReplay(boolean writesDaprReminders) {
        Set<String> outputs = new HashSet<>();
        for (int millis = 4_980; millis < 5_040; millis += 3) {
            Lab lab = new Lab(millis, 2, Lab.settings(writesDaprReminders));
            lab.workflows.put("approval", flow -> {
                String winner = flow.event("go", Duration.ofSeconds(5)) == null ? "timeout" : "signal";
                return flow.call("echo", winner) + flow.event("end") + winner;
            });
            lab.client().start(Lab.request("approval", "a", "")).subscribe();
            lab.pass(Duration.ofMillis(millis));

            lab.raise("a", "go", "");
            lab.pass(MINUTE);

            assertThat(lab.scheduler.names()).isEmpty();
            lab.killAll();
            lab.raise("a", "end", "=");
            outputs.add(lab.output("a"));
        }
        assertThat(outputs).containsExactlyInAnyOrder("signal=signal", "timeout=timeout");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theParentIsToldOnceIfAllCrashWhenItsChildEnds(boolean writesDaprReminders) {
        for (int crash = 1; crash <= 8; crash++) {
            Lab lab = new Lab(crash, 2, Lab.settings(writesDaprReminders));
            lab.workflows.put("child", flow -> flow.event("go"));
            lab.workflows.put("parent", flow -> flow.join(flow.child("child", "c", "")) + flow.event("end"));
            lab.start("parent", "a", "");
            lab.pass(Duration.ofSeconds(15));
            int[] left = {crash};
            lab.store.aroundWrite = writer -> {
                if (--left[0] == 0) {
                    lab.killAll();
                }
            };

            lab.client().raise("c", Lab.event("go", "done")).onErrorComplete().subscribe();
            lab.pass(MINUTE);
            lab.store.aroundWrite = writer -> {};
            lab.raise("c", "go", "done");
            lab.pass(MINUTE);

            assertThat(lab.result(lab.client().history("a")))
                    .filteredOn(HistoryEvent::hasChildWorkflowInstanceCompleted)
                    .hasSize(1);
            assertThat(lab.scheduler.names()).isEmpty();
        }
    }

    @Test
    void aChildThatIsNotAwaitedStartsAlthoughItsParentEndsFirst() {
        Lab lab = new Lab(1, 1, Lab.settings(false));
        lab.workflows.put("child", flow -> flow.call("echo", "x"));
        lab.workflows.put("parent", flow -> flow.child("child", "c", "") + flow.event("go"));
        // The child cannot create its guard.
        lab.store.aroundWrite = writer -> lab.scheduler.isDown = true;
        lab.start("parent", "a", "");
        lab.pass(Duration.ofSeconds(1));
        lab.raise("a", "go", "");
        lab.output("a");

        lab.store.aroundWrite = writer -> {};
        lab.scheduler.isDown = false;

        assertThat(lab.output("c")).isEqualTo("x");
    }

    @Test
    void theSecondReplyToAStepThatWasSentTwiceIsNotTakenForThatOfTheNext() {
        Lab lab = new Lab(1, 1, Lab.settings(false));
        lab.returnsTokens = false;
        lab.workflows.put("two", flow -> flow.call("echo", "a") + flow.call("echo", "b"));
        WorkerStreams workers = lab.instances.get(0).engine.workers();
        List<WorkItem> items = new ArrayList<>();
        Disposable broken = workers.connect().subscribe(items::add);
        lab.workers.get(0).dispose();
        lab.start("two", "w", "");
        lab.stepTime = Duration.ofMillis(500);
        lab.instances.get(0).connectWorker();
        broken.dispose();

        lab.pass(Duration.ofMillis(750));
        workers.reply(Flow.run(items.get(0).getWorkflowRequest(), lab.workflows::get));

        assertThat(lab.output("w")).isEqualTo("ab");
        assertThat(lab.activities).containsExactly("a", "b");
    }

    @Test
    void aResultThatOvertakesTheCommitThatEndsAStallIsNotDropped() {
        HistoryEvent.Builder event = Events.at(Instant.EPOCH);
        HistoryEvent start = event.setExecutionStarted(ExecutionStartedEvent.getDefaultInstance())
                .build();
        HistoryEvent stall = event.setExecutionStalled(ExecutionStalledEvent.getDefaultInstance())
                .build();
        HistoryEvent result =
                event.setTaskCompleted(TaskCompletedEvent.getDefaultInstance()).build();
        StoredInstance instance = new StoredInstance("a", new Commit(1, List.of(stall), List.of(start), null, null));

        assertThat(new Admission(instance, Lab.MAX_BODY_SIZE).judge(Arrival.of(result)))
                .isEqualTo(Admission.Verdict.HOLD);
    }

    @Test
    void aSuspensionThatIsRepeatedLateDoesNotUndoTheResumption() {
        HistoryEvent start = Events.at(Instant.ofEpochSecond(1))
                .setExecutionStarted(ExecutionStartedEvent.getDefaultInstance())
                .build();
        HistoryEvent suspension = Events.at(Instant.ofEpochSecond(2))
                .setExecutionSuspended(ExecutionSuspendedEvent.getDefaultInstance())
                .build();
        HistoryEvent resumption = Events.at(Instant.ofEpochSecond(3))
                .setExecutionResumed(ExecutionResumedEvent.getDefaultInstance())
                .build();
        StoredInstance instance =
                new StoredInstance("a", new Commit(1, List.of(start, suspension, resumption), List.of(), null, null));

        assertThat(new Admission(instance, Lab.MAX_BODY_SIZE).judge(Arrival.of(suspension)))
                .isEqualTo(Admission.Verdict.DROP);
    }
}
