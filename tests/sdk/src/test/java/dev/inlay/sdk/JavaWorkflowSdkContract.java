package dev.inlay.sdk;

import static dev.inlay.sdk.SampleWorkflows.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.dapr.workflows.client.DaprWorkflowClient;
import io.dapr.workflows.client.NewWorkflowOptions;
import io.dapr.workflows.client.WorkflowInstanceAlreadyExistsException;
import io.dapr.workflows.client.WorkflowRuntimeStatus;
import io.dapr.workflows.client.WorkflowState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Workflows that are written with Dapr's Java SDK run on the sidecar. Each mode has a class, and so a JVM for its worker. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JavaWorkflowSdkContract {

    private final boolean hasDaprReminders;
    private TestRuntimes runtimes;
    private WorkflowSidecar sidecar;
    private SampleWorkflows workflows;
    private DaprWorkflowClient client;

    JavaWorkflowSdkContract(boolean hasDaprReminders) {
        this.hasDaprReminders = hasDaprReminders;
    }

    @BeforeAll
    void open(@TempDir Path folder) throws IOException {
        runtimes = new TestRuntimes(folder);
        sidecar = hasDaprReminders
                ? new WorkflowSidecar(runtimes, "shop")
                : new WorkflowSidecar(runtimes, "shop", "--workflows-dapr-reminders=false");
        workflows = runtimes.closeLater(new SampleWorkflows(sidecar.grpcPort()));
        client = workflows.client();
    }

    @AfterAll
    void close() throws Exception {
        runtimes.close();
    }

    @Test
    void activitiesRunInSequence() throws Exception {
        assertThat(output(client.scheduleNewWorkflow("Chain", 5))).isEqualTo("40");
    }

    @Test
    void activitiesFanOut() throws Exception {
        assertThat(output(client.scheduleNewWorkflow("FanOut", 50))).isEqualTo("2550");
    }

    @Test
    void timersFire() throws Exception {
        assertThat(output(client.scheduleNewWorkflow("Impatient"))).isEqualTo("\"expired\"");
    }

    @Test
    void aStartCanBeScheduled() throws Exception {
        Instant start = Instant.now().plusSeconds(1);
        String id = client.scheduleNewWorkflow(
                "Chain", new NewWorkflowOptions().setInput(1).setStartTime(start));

        assertThat(output(id)).isEqualTo("8");
        assertThat(Instant.now()).isAfterOrEqualTo(start);
    }

    @Test
    void anActivityIsRetried() throws Exception {
        assertThat(output(client.scheduleNewWorkflow("Retrying"))).isEqualTo("3");
    }

    @Test
    void aFailedActivityFailsItsWorkflow() throws Exception {
        WorkflowState state = workflows.awaitEnd(client.scheduleNewWorkflow("Failing"));

        assertThat(state.getRuntimeStatus()).isEqualTo(WorkflowRuntimeStatus.FAILED);
        assertThat(state.getFailureDetails().getErrorMessage()).contains("out of stock");
    }

    @Test
    void aParentGetsResultsAndFailuresOfItsChildren() throws Exception {
        assertThat(output(client.scheduleNewWorkflow("Parent"))).isEqualTo("8");
    }

    @Test
    void eventsKeepTheirOrderOverContinueAsNew() throws Exception {
        String id = client.scheduleNewWorkflow("Sum", 100);
        // So many that several wait at once. The SDK returns those in the order of a hash set, and 0 must stay the
        // last.
        List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 0).forEach(amount -> client.raiseEvent(id, "add", amount));

        assertThat(output(id)).isEqualTo("145");
    }

    @Test
    void aSuspendedWorkflowSeesItsEventWhenItIsResumed() throws Exception {
        String id = client.scheduleNewWorkflow("Approval");
        client.suspendWorkflow(id, "audit");
        client.raiseEvent(id, "approve", "yes");
        assertThat(status(id)).isEqualTo(WorkflowRuntimeStatus.SUSPENDED);

        client.resumeWorkflow(id, "done");
        assertThat(output(id)).isEqualTo("\"yes\"");
    }

    @Test
    void anIdIsFreeOnlyAfterTheEnd() throws Exception {
        client.scheduleNewWorkflow("Approval", "", "reused");
        assertThatThrownBy(() -> client.scheduleNewWorkflow("Chain", 1, "reused"))
                .isInstanceOf(WorkflowInstanceAlreadyExistsException.class)
                .hasStackTraceContaining("an active workflow with ID 'reused' already exists");
        client.raiseEvent("reused", "approve", "yes");
        assertThat(output("reused")).isEqualTo("\"yes\"");

        assertThat(output(client.scheduleNewWorkflow("Chain", 1, "reused"))).isEqualTo("8");
    }

    @Test
    void aWorkflowIsTerminatedAndPurged() throws Exception {
        String id = client.scheduleNewWorkflow("Approval");
        assertThatThrownBy(() -> client.purgeWorkflow(id)).hasMessageContaining("not yet completed");

        client.terminateWorkflow(id, "enough");
        WorkflowState state = workflows.awaitEnd(id);
        assertThat(state.getRuntimeStatus()).isEqualTo(WorkflowRuntimeStatus.TERMINATED);
        assertThat(state.getSerializedOutput()).isEqualTo("\"enough\"");

        assertThat(client.purgeWorkflow(id)).isTrue();
        assertThat(runtimes.redis().commands().keys("*" + id + "||metadata")).isEmpty();
        assertThatThrownBy(() -> client.raiseEvent(id, "approve", "late"))
                .hasMessageContaining("no such instance exists");
    }

    @Test
    void workflowsSurviveAKilledSidecar() throws Exception {
        String waiting = client.scheduleNewWorkflow("Approval");
        String busy = client.scheduleNewWorkflow("Survivor");
        await().atMost(LIMIT).until(() -> workflows.runs(busy, "HangOnce") == 1);
        assertThat(runtimes.redis().commands().keys("*" + busy + "*run-activity"))
                .hasSize(hasDaprReminders ? 1 : 0);

        sidecar.killAndRestartDuring("HangOnce");
        await().atMost(LIMIT).ignoreExceptions().until(() -> status(waiting) == WorkflowRuntimeStatus.RUNNING);

        assertThat(output(busy)).isEqualTo("8");
        assertThat(workflows.runs(busy, "Count")).isEqualTo(1);
        assertThat(workflows.runs(busy, "HangOnce")).isEqualTo(2);
        client.raiseEvent(waiting, "approve", "yes");
        assertThat(output(waiting)).isEqualTo("\"yes\"");
    }

    private WorkflowRuntimeStatus status(String id) {
        return client.getWorkflowState(id, false).getRuntimeStatus();
    }

    private String output(String id) throws TimeoutException {
        WorkflowState state = workflows.awaitEnd(id);
        assertThat(state.getRuntimeStatus())
                .as(() -> state + "\n" + sidecar.log())
                .isEqualTo(WorkflowRuntimeStatus.COMPLETED);
        return state.getSerializedOutput();
    }
}
