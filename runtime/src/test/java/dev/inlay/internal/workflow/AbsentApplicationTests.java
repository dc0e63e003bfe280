package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A workflow whose child is in an application that has gone. */
class AbsentApplicationTests {

    private static final ExecutionTerminatedEvent WITH_CHILDREN =
            ExecutionTerminatedEvent.newBuilder().setRecurse(true).build();

    /** Only the fast mode stores a child that cannot start, so the mode changes afterwards. */
    private static Lab withParent(boolean writesDaprReminders) {
        Lab lab = new Lab(1, 2, Lab.settings(false));
        lab.workflows.put(
                "parent",
                flow -> flow.join(flow.begin(action -> {
                    action.getRouterBuilder().setTargetAppID("absent");
                    action.getCreateChildWorkflowBuilder().setName("echo").setInstanceId("child");
                })));
        lab.start("parent", "a", "");
        lab.pass(Duration.ofSeconds(5));
        lab.settings = Lab.settings(writesDaprReminders);
        lab.killAll();
        lab.pass(Duration.ofSeconds(30));
        return lab;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTerminationIsStoredAtOnceAndStillTriesToReachTheChild(boolean writesDaprReminders) {
        Lab lab = withParent(writesDaprReminders);

        lab.result(lab.client().terminate("a", WITH_CHILDREN));
        lab.pass(Duration.ofSeconds(3));
        assertThat(lab.status("a").getRuntimeStatus()).isEqualTo(OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED);

        lab.killAll();
        try (LogLines log = new LogLines("dev.inlay.internal.workflow")) {
            lab.pass(Duration.ofMinutes(5));
            assertThat(log.at(Level.WARN))
                    .anyMatch(line -> line.contains("terminate child in the application 'absent'"));
        }
    }

    @Test
    void aPurgeNamesTheApplicationAndItsCureWorks() {
        Lab lab = withParent(true);
        lab.result(lab.client().terminate("a", WITH_CHILDREN));
        lab.pass(Duration.ofSeconds(3));

        assertThatThrownBy(() -> lab.result(lab.client().purge("a", true, false)))
                .hasMessageContaining("'child' is in the application 'absent'");
        assertThat(lab.result(lab.client().purge("a", false, true))).isEqualTo(1);
    }
}
