package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows that the code of an SDK starts without becoming their parent. */
class DetachedWorkflowTests {

    private static Lab lab(long seed, boolean writesDaprReminders) {
        Lab lab = new Lab(seed, 2, Lab.settings(writesDaprReminders));
        lab.workflows.put("echo", Flow::input);
        lab.workflows.put("waits", flow -> flow.input() + flow.event("go"));
        lab.workflows.put("starts", flow -> {
            flow.detach("waits", flow.input(), "detached ");
            return flow.event("end");
        });
        return lab;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDetachedWorkflowOutlivesTheTerminationAndPurgeOfItsCaller(boolean writesDaprReminders) {
        Lab lab = lab(1, writesDaprReminders);
        lab.start("starts", "caller", "d");
        lab.pass(Duration.ofSeconds(5));

        assertThat(lab.result(lab.client().purge("caller", true, true))).isEqualTo(1);
        assertThat(lab.status("d").getParentInstanceId()).isEmpty();
        lab.raise("d", "go", "on");
        assertThat(lab.output("d")).isEqualTo("detached on");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStepThatContinuesAsNewOrEndsStartsItsDetachedWorkflows(boolean writesDaprReminders) {
        Lab lab = lab(1, writesDaprReminders);
        lab.workflows.put("loops", flow -> {
            int round = Integer.parseInt(flow.input());
            flow.detach("echo", "d" + round, flow.input());
            return round == 30 ? "done" : flow.continueAsNew(String.valueOf(round + 1));
        });
        lab.start("loops", "caller", "1");

        assertThat(lab.output("caller")).isEqualTo("done");
        IntStream.rangeClosed(1, 30)
                .forEach(round -> assertThat(lab.output("d" + round)).isEqualTo(String.valueOf(round)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"caller", "taken", "not/valid"})
    void aRefusedStartDoesNotHoldUpTheCaller(String id) {
        Lab lab = lab(1, false);
        lab.start("waits", "taken", "own ");
        lab.start("starts", "caller", id);
        lab.raise("caller", "end", "ended");
        lab.raise("taken", "go", "on");

        assertThat(lab.output("caller")).isEqualTo("ended");
        assertThat(lab.output("taken")).isEqualTo("own on");
    }

    @Test
    void aCallerWaitsForAnAbsentApplicationSaysSoAndCanBeTerminated() {
        Lab lab = lab(1, false);
        lab.workflows.put("elsewhere", flow -> {
            flow.begin(action -> {
                action.getRouterBuilder().setTargetAppID("absent");
                action.getCreateDetachedWorkflowBuilder().setName("echo").setInstanceId("d");
            });
            return "done";
        });
        lab.start("elsewhere", "caller", "");
        lab.pass(Duration.ofMinutes(1));

        assertThat(lab.result(lab.instances.get(0).engine.stuckReasonOf(lab.status("caller"))))
                .contains("start detached in the application 'absent'");
        lab.result(lab.client().terminate("caller", ExecutionTerminatedEvent.getDefaultInstance()));
        assertThat(lab.end("caller").getRuntimeStatus()).isEqualTo(OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED);
    }

    @Test
    void aDetachedWorkflowNeedsAnIdAndTheFailureOfItsCallerIsLogged() {
        Lab lab = lab(1, false);
        try (LogLines log = new LogLines("dev.inlay.internal.workflow")) {
            lab.start("starts", "caller", "");

            assertThat(lab.end("caller").getFailureDetails().getErrorMessage()).contains("has no instance id");
            assertThat(log.at(Level.WARN)).singleElement().asString().contains("'caller' has failed", "name: starts");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashAtAnyMomentNeitherLosesNorRepeatsTheStart(boolean writesDaprReminders) {
        for (int millis = 0; millis < 120; millis += 3) {
            Lab lab = lab(millis, writesDaprReminders);
            lab.workflows.put("pays", flow -> {
                flow.detach("echo", "receipt", flow.call("echo", "paid"));
                return "done";
            });
            lab.start("pays", "caller", "");
            lab.pass(Duration.ofMillis(millis));
            lab.killAll();

            assertThat(lab.output("caller")).isEqualTo("done");
            lab.pass(Duration.ofMinutes(1));
            assertThat(lab.output("receipt")).isEqualTo("paid");
            assertThat(lab.result(lab.client().read("receipt")).generation()).isEqualTo(1);
        }
    }
}
