package dev.inlay.internal.workflow;

import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_FAILED;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING;
import static dev.inlay.protocol.internal.workflow.OrchestrationStatus.ORCHESTRATION_STATUS_STALLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

/** A workflow that cannot go on says why, and goes on when it can. */
class StuckWorkflowTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Nested
    class Fast extends Scenarios {

        Fast() {
            super(false);
        }
    }

    @Nested
    class WithDaprReminders extends Scenarios {

        WithDaprReminders() {
            super(true);
        }
    }

    abstract static class Scenarios {

        private final Lab lab;
        private final DaprMetrics metrics;
        private final LogLines log = new LogLines("dev.inlay.internal.workflow");

        Scenarios(boolean writesDaprReminders) {
            lab = new Lab(1, 1, Lab.settings(writesDaprReminders));
            metrics = new DaprMetrics(Lab.APP, MetricSettings.defaults(), lab.time);
            lab.telemetry = metrics.telemetry(Telemetry.none());
            lab.killAll();
            lab.workflows.put("wait", flow -> flow.event("go"));
            lab.workflows.put("call", flow -> flow.call("echo", flow.input()));
        }

        @AfterEach
        void closeLog() {
            log.close();
        }

        private String stuckReason(String id) {
            return lab.result(lab.instances.get(0).engine.stuckReasonOf(lab.status(id)));
        }

        private double gauge(String reason) {
            return metrics.scrape()
                    .lines()
                    .filter(line -> line.startsWith("dapr_runtime_workflow_stuck{") && line.contains(reason))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }

        private void assertStuck(String id, String reason, String text) {
            assertThat(stuckReason(id)).startsWith(reason + ": ").contains(text);
            assertThat(gauge(reason)).isOne();
            assertThat(log.at(Level.WARN)).anySatisfy(line -> assertThat(line).contains("'" + id + "'", reason, text));
        }

        private void assertNoneStuck(String id) {
            assertThat(stuckReason(id)).isNull();
            assertThat(gauge("")).isZero();
        }

        private void terminate(String id) {
            lab.result(lab.client().terminate(id, ExecutionTerminatedEvent.getDefaultInstance()));
            lab.end(id);
        }

        /** As the SDK for Go answers. */
        private static Message unknown(WorkItem item, String name) {
            if (item.hasActivityRequest()) {
                return ScriptedWorker.result(item)
                        .setFailureDetails(Events.failure(
                                "TaskActivityNotRegistered", "no task activity named 'echo' was registered"))
                        .build();
            }
            WorkflowResponse.Builder reply = WorkflowResponse.newBuilder()
                    .setInstanceId(item.getWorkflowRequest().getInstanceId());
            reply.addActionsBuilder()
                    .getCompleteWorkflowBuilder()
                    .setWorkflowStatus(ORCHESTRATION_STATUS_FAILED)
                    .setFailureDetails(
                            Events.failure("*errors.errorString", "workflow named '" + name + "' is not registered"));
            return reply.build();
        }

        private Disposable replaceWorkerByOneWithout(String name) {
            Disposable ignorant = ScriptedWorker.connect(lab, item -> unknown(item, name));
            lab.workers.get(0).dispose();
            return ignorant;
        }

        @Test
        void blockedCodeIsReportedAndOthersGoOn() {
            lab.stepTime = Duration.ofDays(1);
            lab.start("wait", "a", "");
            lab.pass(Duration.ofSeconds(1));
            lab.stepTime = Duration.ZERO;

            lab.start("call", "b", "x");
            lab.pass(MINUTE);

            assertThat(lab.output("b")).isEqualTo("x");
            assertStuck("a", "no_reply", "move what blocks into an activity");
            terminate("a");
            assertNoneStuck("a");
        }

        @Test
        void anAbsentApplicationIsNamed() {
            lab.workflows.put(
                    "remote",
                    flow -> flow.join(flow.begin(action -> {
                        action.getScheduleTaskBuilder().setName("echo");
                        action.getRouterBuilder().setTargetAppID("absent");
                    })));

            lab.start("remote", "a", "");
            lab.pass(Duration.ofSeconds(3));
            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING);
            lab.pass(Duration.ofMinutes(10));

            assertStuck("a", "delivery", "run activity in the application 'absent'");
        }

        @Test
        void aStoreThatKeepsRefusingIsReported() {
            lab.workflows.put("sleep", flow -> flow.join(flow.timer(Duration.ofSeconds(5))));
            lab.start("sleep", "a", "");
            lab.pass(Duration.ofSeconds(1));

            lab.store.aroundWrite = writer -> {
                throw new IllegalStateException("the disk is full");
            };
            lab.pass(MINUTE);

            assertStuck("a", "store", "the disk is full");
            lab.store.aroundWrite = writer -> {};
            lab.output("a");
            assertNoneStuck("a");
        }

        @Test
        void theLogOfManyMismatchesIsLimited() {
            lab.workflows.put("order", flow -> {
                flow.patched("cool-off");
                return flow.event("go");
            });
            IntStream.range(0, 30).forEach(number -> lab.start("order", "w" + number, ""));
            lab.pass(Duration.ofSeconds(1));
            lab.workflows.put("order", flow -> flow.event("go"));

            IntStream.range(0, 30).forEach(number -> lab.raise("w" + number, "go", ""));
            lab.pass(Duration.ofMinutes(3));

            assertThat(gauge("mismatch")).isEqualTo(30);
            assertThat(stuckReason("w0")).contains("History patches: [cool-off], current patches: []");
            assertThat(log.at(Level.WARN)).hasSize(11).last().isEqualTo("20 more workflows could not go on");
        }

        @Test
        void withoutAWorkerTheStatusSaysSo() {
            lab.start("wait", "a", "");

            lab.pass(Duration.ofSeconds(1));
            lab.workers.get(0).dispose();
            lab.pass(MINUTE);

            assertThat(stuckReason("a")).startsWith("no_worker: ");
            assertThat(metrics.scrape()).containsPattern("dapr_runtime_workflow_workers\\{.*} 0");
        }

        @Test
        void aHugeInputStallsAsInDaprUntilTheLimitIsRaised() {
            lab.workflows.put(
                    "large",
                    flow -> ""
                            + flow.call("echo", "x".repeat(Lab.MAX_BODY_SIZE)).length());

            lab.start("large", "a", "");
            lab.pass(MINUTE);

            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_STALLED);
            assertStuck("a", "payload_size", "the input of the activity 'echo'");
            assertThat(lab.activities).isEmpty();
            lab.maxBodySize *= 4;
            lab.killAll();
            assertThat(lab.output("a")).isEqualTo("" + Lab.MAX_BODY_SIZE);
        }

        @Test
        void aStalledWorkflowIsNotSuspended() {
            lab.workflows.put("large", flow -> flow.call("echo", "x".repeat(Lab.MAX_BODY_SIZE)));
            lab.start("large", "a", "");
            lab.pass(MINUTE);

            assertThatThrownBy(
                            () -> lab.result(lab.client().suspend("a", ExecutionSuspendedEvent.getDefaultInstance())))
                    .hasMessageEndingWith("workflow is stalled");
        }

        @Test
        void aHugeResultFailsItsActivity() {
            ScriptedWorker.connect(
                    lab,
                    item -> item.hasWorkflowRequest()
                            ? Flow.run(item.getWorkflowRequest(), lab.workflows::get)
                            : ScriptedWorker.result(item)
                                    .setResult(StringValue.of("x".repeat(Lab.MAX_BODY_SIZE - 100)))
                                    .build());
            lab.workers.get(0).dispose();

            lab.start("call", "a", "");

            assertThat(lab.end("a").getFailureDetails().getErrorMessage())
                    .contains("PayloadTooLarge", "max body size of " + Lab.MAX_BODY_SIZE);
        }

        @Test
        void anActivityWhoseReplyNeverArrivesIsReported() {
            WorkerStreams workers = lab.instances.get(0).engine.workers();
            workers.connect()
                    .filter(WorkItem::hasWorkflowRequest)
                    .subscribe(item -> workers.reply(Flow.run(item.getWorkflowRequest(), lab.workflows::get)));
            lab.workers.get(0).dispose();
            lab.start("call", "a", "");

            lab.pass(Duration.ofMinutes(29));
            assertNoneStuck("a");
            lab.pass(Duration.ofMinutes(2));

            assertStuck("a", "no_reply", "the activity 'echo'");
        }

        @Test
        void aNameThatOneWorkerDoesNotKnowGoesToAnother() {
            ScriptedWorker.connect(lab, item -> unknown(item, "call"));

            IntStream.range(0, 4).forEach(number -> lab.start("call", "w" + number, "x"));
            lab.pass(Duration.ofSeconds(1));

            IntStream.range(0, 4)
                    .forEach(number -> assertThat(
                                    lab.status("w" + number).getOutput().getValue())
                            .isEqualTo("x"));
        }

        @Test
        void aWorkflowThatHasBegunWaitsForItsCode() {
            lab.start("wait", "a", "");
            lab.pass(Duration.ofSeconds(1));
            replaceWorkerByOneWithout("wait");

            lab.raise("a", "go", "done");
            lab.pass(Duration.ofMinutes(5));

            assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(ORCHESTRATION_STATUS_RUNNING);
            lab.scheduler.writes = 0;
            for (int i = 0; i < 60; i++) {
                lab.pass(Duration.ofSeconds(10));
                assertStuck("a", "unknown_name", "'wait'");
            }
            assertThat(lab.scheduler.writes).as("reminders in ten minutes").isEqualTo(10);
            lab.instances.get(0).connectWorker();
            assertThat(lab.output("a")).isEqualTo("done");
            assertNoneStuck("a");
        }

        @Test
        void aNewWorkflowThatNobodyKnowsFailsAsInDapr() {
            replaceWorkerByOneWithout("typo");

            lab.start("typo", "a", "");
            lab.pass(Duration.ofSeconds(6));

            assertThat(lab.status("a").getFailureDetails().getErrorMessage()).contains("'typo' is not registered");
        }

        @Test
        void anActivityThatCrashesItsWorkersIsQuarantined() {
            lab.onActivity = request -> {
                if (request.getInput().getValue().equals("poison")) {
                    lab.workers.get(0).dispose();
                    lab.clock.schedule(
                            () -> lab.workers.set(0, lab.instances.get(0).connectWorker()), 1, TimeUnit.SECONDS);
                }
            };

            lab.start("call", "a", "poison");
            lab.pass(Duration.ofMinutes(10));

            assertThat(lab.activities).hasSizeBetween(6, 10);
            assertThat(log.at(Level.WARN)).anySatisfy(line -> assertThat(line).contains("worker_crashes", "'echo'"));
            lab.start("call", "b", "x");
            assertThat(lab.output("b")).isEqualTo("x");
            lab.onActivity = request -> {};
            assertThat(lab.output("a")).isEqualTo("poison");
        }
    }
}
