package dev.inlay.internal.workflow;

import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_FAILED;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_PENDING;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_STALLED;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_SUSPENDED;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** What workflows do, in both modes. */
class WorkflowScenarioTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    @Nested
    class Fast extends Scenarios {

        Fast() {
            super(false);
        }

        @Test
        void eachStepHasOneWriteAndTheWorkflowOneGuard() {
            lab.start("sequence", "a", "5");

            assertThat(lab.output("a")).isEqualTo("01234");
            lab.pass(MINUTE);
            assertThat(lab.store.writes).isEqualTo(6);
            assertThat(lab.scheduler.writes).isEqualTo(2);
        }

        @Test
        void resultsThatWaitShareACommitWithinTheLimitOfTheStore() {
            lab.store.maxTransactionSize = 100;

            lab.start("fan", "a", "2000");

            assertThat(lab.output("a")).isEqualTo("2000");
            assertThat(lab.activities).hasSize(2000).doesNotHaveDuplicates();
            assertThat(lab.workflowTasks).isLessThan(200);
            assertThat(lab.store.operations).isLessThan(3 * 2000);
        }

        @Test
        void timersOfAnEarlierGenerationAreDeleted() {
            lab.workflows.put("again", flow -> {
                flow.timer(HOUR);
                return flow.continueAsNew(flow.event("go"));
            });
            lab.start("again", "a", "");

            lab.raise("a", "go", "");
            lab.pass(MINUTE);

            assertThat(lab.scheduler.names()).singleElement().asString().startsWith("timer-0-");
        }
    }

    @Nested
    class WithDaprReminders extends Scenarios {

        WithDaprReminders() {
            super(true);
        }

        @Test
        void whatIsOpenHasDaprsReminder() {
            lab.workflows.put("both", flow -> {
                flow.timer(HOUR);
                return flow.call("slow", "x");
            });

            lab.start("both", "a", "");
            lab.pass(Duration.ofSeconds(30));

            assertThat(lab.scheduler.names()).containsExactlyInAnyOrder("timer-0", "run-activity");
            assertThat(lab.keys())
                    .containsExactly(
                            "a||customStatus",
                            "a||history-000000",
                            "a||history-000001",
                            "a||history-000002",
                            "a||history-000003",
                            "a||metadata");
        }
    }

    abstract static class Scenarios {

        final Lab lab;

        Scenarios(boolean writesDaprReminders) {
            lab = new Lab(1, 3, Lab.settings(writesDaprReminders));
            lab.workflows.put(
                    "sequence",
                    flow -> IntStream.range(0, Integer.parseInt(flow.input()))
                            .mapToObj(number -> flow.call("echo", "" + number))
                            .collect(Collectors.joining()));
            lab.workflows.put("fan", flow -> {
                int[] tasks = IntStream.range(0, Integer.parseInt(flow.input()))
                        .map(number -> flow.activity("echo", "" + number))
                        .toArray();
                return "" + IntStream.of(tasks).mapToObj(flow::join).distinct().count();
            });
            lab.workflows.put("wait", flow -> flow.event("go"));
            lab.workflows.put("parent", flow -> flow.join(flow.child("wait", flow.input(), "")));
        }

        @Test
        void aWorkflowIsTerminatedAndPurgedWithoutAWorker() {
            lab.start("wait", "a", "");
            lab.pass(MINUTE);
            lab.workers.forEach(Disposable::dispose);
            lab.pass(MINUTE);
            LabInstance host = lab.instances.get(lab.instances.get(0).placement.owner("a"));
            host.placement.hasHosts = false;

            assertThat(lab.result(host.engine.client().purge("a", true, true))).isOne();

            lab.pass(MINUTE);
            assertThat(lab.keys()).isEmpty();
            assertThat(host.placement.hasHosts).isFalse();
        }

        @Test
        void aPurgeGoesOnIfPlacementLearnsOnlyAfterItsBeginningThatTheLastWorkerHasLeft() {
            lab.start("wait", "a", "");
            lab.pass(MINUTE);
            lab.workers.forEach(Disposable::dispose);
            lab.pass(MINUTE);
            LabInstance host = lab.instances.get(lab.instances.get(0).placement.owner("a"));
            CompletableFuture<Integer> purge =
                    host.engine.client().purge("a", true, true).toFuture();
            host.placement.hasHosts = false;
            lab.pass(Duration.ofSeconds(5));

            assertThat(purge).isCompletedWithValue(1);
            lab.pass(MINUTE);
            assertThat(host.placement.hasHosts).isFalse();
        }

        private void terminate(String id, boolean isRecursive) {
            lab.result(lab.client()
                    .terminate(
                            id,
                            ExecutionTerminatedEvent.newBuilder()
                                    .setRecurse(isRecursive)
                                    .build()));
        }

        @Test
        void aWorkflowLeavesNoReminderAndAfterItsPurgeNoKey() {
            lab.start("sequence", "a", "3");
            assertThat(lab.output("a")).isEqualTo("012");
            lab.pass(Duration.ofSeconds(1));
            assertThat(lab.scheduler.names()).isEmpty();

            assertThat(lab.result(lab.client().purge("a", true, false))).isOne();

            assertThat(lab.keys()).isEmpty();
            assertThat(lab.status("a")).isNull();
            lab.start("sequence", "a", "1");
            assertThat(lab.output("a")).isEqualTo("0");
        }

        @Test
        void aSleepingWorkflowHasOnlyItsTimer() {
            lab.workflows.put("sleep", flow -> flow.join(flow.timer(Duration.ofMinutes(10))) + "awake");
            lab.start("sleep", "a", "");

            lab.pass(Duration.ofMinutes(5));

            assertThat(lab.scheduler.names()).singleElement().asString().startsWith("timer-0");
            assertThat(lab.instances)
                    .allSatisfy(instance -> assertThat(instance.client(RawActorClient.class)
                                    .status()
                                    .activeActors()
                                    .values())
                            .containsOnly(0));
            assertThat(lab.output("a")).isEqualTo("awake");
        }

        @Test
        void timersThatAreDueTogetherShareAStep() {
            lab.workflows.put(
                    "timers",
                    flow -> IntStream.of(IntStream.range(0, 50)
                                    .map(each -> flow.timer(MINUTE))
                                    .toArray())
                            .mapToObj(flow::join)
                            .collect(Collectors.joining()));

            lab.start("timers", "a", "");

            assertThat(lab.output("a")).isEmpty();
            assertThat(lab.workflowTasks).isEqualTo(2);
        }

        @Test
        void aSignalBeforeItsTimeoutDeletesTheTimer() {
            lab.workflows.put("approval", flow -> flow.event("go", HOUR) + flow.event("end"));
            lab.start("approval", "a", "");

            lab.raise("a", "go", "yes");
            lab.pass(MINUTE);

            assertThat(lab.scheduler.names()).isEmpty();
            lab.raise("a", "end", "!");
            assertThat(lab.output("a")).isEqualTo("yes!");
        }

        @Test
        void aBurstOfSignalsKeepsItsOrderAcrossGenerations() {
            lab.workflows.put("collect", flow -> {
                String all = flow.input() + flow.event("next") + ",";
                return all.contains("99,") ? all : flow.continueAsNew(all);
            });
            lab.start("collect", "a", "");
            lab.stepTime = Duration.ofMillis(50);

            Workflows local = lab.instances
                    .get(lab.instances.get(0).placement.owner("a"))
                    .engine
                    .client();
            lab.result(Flux.range(0, 100)
                    .flatMap(number -> local.raise("a", Lab.event("next", "" + number)))
                    .then());

            assertThat(lab.output("a"))
                    .isEqualTo(IntStream.range(0, 100)
                            .mapToObj(number -> number + ",")
                            .collect(Collectors.joining()));
        }

        @Test
        void theResultOfAnEarlierUseOfTheIdIsDroppedAlsoWithoutTokens() {
            lab.returnsTokens = false;
            lab.workflows.put("long", flow -> flow.call("slow", flow.input()));
            lab.start("long", "a", "old");
            lab.pass(Duration.ofSeconds(30));
            terminate("a", false);
            lab.end("a");

            lab.start("long", "a", "new");

            assertThat(lab.output("a")).isEqualTo("new");
        }

        @Test
        void anIdInUseAndAMissingWorkflowAreRefused() {
            lab.start("wait", "a", "");

            assertThatThrownBy(() -> lab.start("wait", "a", ""))
                    .hasMessageEndingWith("an active workflow with ID 'a' already exists");
            assertThatThrownBy(() -> lab.raise("b", "go", "")).hasMessageEndingWith("no such instance exists");
            assertThatThrownBy(() -> lab.start("wait", "a/b", "")).hasMessageContaining("instance id is not allowed");
            assertThatThrownBy(() -> lab.result(lab.client().purge("a", false, false)))
                    .hasMessageEndingWith("has not yet completed");
            assertThat(lab.store.values.keySet()).noneMatch(key -> key.contains("||b||"));
        }

        @Test
        void aParentGetsTheResultOfItsChild() {
            lab.start("parent", "a", "");
            lab.pass(Duration.ofSeconds(1));

            lab.raise("a:0000", "go", "done");

            assertThat(lab.output("a")).isEqualTo("done");
            assertThat(lab.status("a:0000").getParentInstanceId()).isEqualTo("a");
        }

        @Test
        void aChildWhoseIdIsTakenFailsAndTheOtherWorkflowIsLeftAlone() {
            lab.start("wait", "taken", "");

            lab.start("parent", "a", "taken");

            assertThat(lab.end("a").getFailureDetails().getErrorMessage()).contains("'taken' already exists");
            assertThat(lab.result(lab.client().purge("a", true, true))).isOne();
            assertThat(lab.status("taken").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_RUNNING);
        }

        @Test
        void aParentCanUseTheIdOfItsChildAgain() {
            lab.workflows.put(
                    "repeat",
                    flow -> flow.join(flow.child("sequence", "c", "1")) + flow.join(flow.child("sequence", "c", "2")));

            lab.start("repeat", "a", "");

            assertThat(lab.output("a")).isEqualTo("001");
        }

        @Test
        void aTreeIsTerminatedAndPurged() {
            lab.workflows.put("root", flow -> flow.join(flow.child("parent", "middle", "leaf")));
            lab.start("root", "a", "");
            lab.pass(Duration.ofSeconds(1));

            terminate("a", true);

            assertThat(lab.end("leaf").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_TERMINATED);
            assertThat(lab.result(lab.client().purge("a", true, false))).isEqualTo(3);
            lab.pass(MINUTE);
            assertThat(lab.keys()).isEmpty();
            assertThat(lab.scheduler.names()).isEmpty();
        }

        @Test
        void aChildThatIsPurgedWhileItRunsFailsItsParent() {
            lab.start("parent", "a", "c");
            lab.pass(Duration.ofSeconds(1));

            lab.result(lab.client().purge("c", false, true));

            assertThat(lab.end("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_FAILED);
            assertThat(lab.keys()).allMatch(key -> key.startsWith("a||"));
        }

        @Test
        void aSuspendedWorkflowActsOnItsEventsWhenItResumes() {
            lab.start("wait", "a", "");
            lab.result(lab.client().suspend("a", ExecutionSuspendedEvent.getDefaultInstance()));
            lab.raise("a", "go", "done");
            lab.pass(MINUTE);
            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_SUSPENDED);

            lab.result(lab.client().resume("a", ExecutionResumedEvent.getDefaultInstance()));

            assertThat(lab.output("a")).isEqualTo("done");
        }

        @Test
        void aScheduledWorkflowWaitsWithoutAGuardAndKeepsItsEvents() {
            lab.result(lab.client()
                    .start(Lab.request("wait", "a", "").toBuilder()
                            .setScheduledStartTimestamp(
                                    Events.timestamp(lab.time.now().plusSeconds(600)))
                            .build()));
            lab.raise("a", "go", "early");

            lab.pass(Duration.ofMinutes(9));

            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_PENDING);
            assertThat(lab.scheduler.names()).singleElement().asString().startsWith("start-");
            assertThat(lab.output("a")).isEqualTo("early");
        }

        @Test
        void changedCodeStallsUntilItIsRolledBack() {
            Flow.Code patched = flow -> {
                flow.patched("cool-off");
                return flow.event("go");
            };
            lab.workflows.put("order", patched);
            lab.start("order", "a", "");
            lab.pass(MINUTE);
            lab.workflows.put("order", flow -> flow.event("go"));

            lab.raise("a", "go", "done");
            lab.pass(MINUTE);

            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_STALLED);
            assertThat(lab.result(lab.client().history("a")))
                    .filteredOn(HistoryEvent::hasExecutionStalled)
                    .singleElement()
                    .asString()
                    .contains("cool-off");
            lab.workflows.put("order", patched);
            lab.killAll();
            assertThat(lab.output("a")).isEqualTo("done");
        }

        @Test
        void aHistoryThatIsTooLargeStallsAndCanBeTerminated() {
            lab.workflows.put("large", flow -> flow.call("echo", "x".repeat(Lab.MAX_BODY_SIZE / 2)));
            lab.start("large", "a", "");
            lab.pass(MINUTE);

            assertThat(lab.result(lab.client().history("a")))
                    .last()
                    .asString()
                    .contains("PAYLOAD_SIZE_EXCEEDED", "max-body-size");
            terminate("a", false);
            assertThat(lab.end("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_TERMINATED);
        }

        @Test
        void codeThatHangsDelaysNoSenderAndCanBeTerminated() {
            lab.stepTime = Duration.ofDays(1);
            Instant before = lab.time.now();

            lab.start("wait", "a", "");
            lab.raise("a", "other", "");
            terminate("a", false);

            assertThat(lab.end("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_TERMINATED);
            assertThat(Duration.between(before, lab.time.now())).isLessThan(Duration.ofSeconds(5));
        }

        @Test
        void aWorkflowIsPurgedAfterItsRetention() {
            lab.settings = new WorkflowSettings(lab.settings.writesDaprReminders(), 0, 0, Map.of("completed", HOUR));
            lab.killAll();
            lab.start("sequence", "a", "1");

            lab.pass(Duration.ofMinutes(59));
            assertThat(lab.status("a")).isNotNull();
            lab.pass(Duration.ofMinutes(2));

            assertThat(lab.keys()).isEmpty();
            assertThat(lab.scheduler.names()).isEmpty();
        }

        @Test
        void aRetentionOfZeroLeavesNothing() {
            lab.settings =
                    new WorkflowSettings(lab.settings.writesDaprReminders(), 0, 0, Map.of("completed", Duration.ZERO));
            lab.killAll();

            IntStream.range(0, 20).forEach(number -> lab.start("sequence", "w" + number, "1"));
            lab.pass(MINUTE);

            assertThat(lab.activities).hasSize(20);
            assertThat(lab.keys()).isEmpty();
        }

        @Test
        void aRerunRepeatsOnlyWhatFollowsItsEvent() {
            lab.start("sequence", "a", "3");
            lab.output("a");

            lab.result(lab.client()
                    .rerun(RerunWorkflowFromEventRequest.newBuilder()
                            .setSourceInstanceID("a")
                            .setNewInstanceID("b")
                            .setEventID(1)
                            .setOverwriteInput(true)
                            .setInput(StringValue.of("x"))
                            .build()));

            assertThat(lab.output("b")).isEqualTo("0x2");
            assertThat(lab.activities).containsExactly("0", "1", "2", "x", "2");
        }

        @Test
        void anActionThatIsNotSupportedFailsTheWorkflowAndSaysSo() {
            lab.workflows.put(
                    "propagating",
                    flow -> flow.join(
                            flow.begin(action -> action.getScheduleTaskBuilder().setHistoryPropagationScopeValue(1))));

            lab.start("propagating", "a", "");

            assertThat(lab.end("a").getFailureDetails().getErrorMessage()).contains("does not propagate histories");
        }
    }
}
