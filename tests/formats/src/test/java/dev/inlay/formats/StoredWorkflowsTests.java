package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows of {@link SampleWorker} that daprd and Inlay have left in a store open and continue. */
class StoredWorkflowsTests {

    @Test
    void whatDaprdHasStoredContinues(@TempDir Path folder) throws Exception {
        try (LoadedStore store =
                new LoadedStore("after-cedbf669/workflows-daprd.sql", folder, "2027-01-01T00:00:00Z")) {
            WorkflowCalls calls = open(store, "daprd");

            // The reminder that would wake it was in daprd's scheduler.
            calls.raise("remote", "wake", "");

            assertThat(calls.output("remote")).isEqualTo("Pack(tea)@now Pack(tea)@now Charge(tea)@daprd");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"after-cedbf669/workflows.sql", "89d4ba38/workflows.sql"})
    void whatInlayHasStoredContinuesWithItsGuardAndItsTimer(String fixture, @TempDir Path folder) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, "2026-11-02T09:00:01Z")) {
            WorkflowCalls calls = open(store, "inlay");

            assertThat(calls.output("nap")).isEqualTo("Wake(PT1H)@now");
            assertThat(calls.output("ship")).isEqualTo("Pack(held)@now");
        }
    }

    /** Checks and finishes the workflows that both fixtures have. */
    private static WorkflowCalls open(LoadedStore store, String writer) {
        ManagedRuntime runtime = store.start(store.manifest());
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        WorkflowCalls calls = new WorkflowCalls(runtime);
        WorkflowMetadata order = requireNonNull(calls.client().status("order").block(LIMIT));
        WorkflowMetadata child =
                requireNonNull(calls.client().status("order-child").block(LIMIT));
        assertThat(order.getName()).isEqualTo("Order");
        assertThat(order.getRuntimeStatus()).isEqualTo(OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING);
        assertThat(order.getInput().getValue()).isEqualTo("tea");
        assertThat(order.getCustomStatus().getValue()).isEqualTo("unpaid");
        assertThat(child.getRuntimeStatus()).isEqualTo(OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED);
        assertThat(child.getParentInstanceId()).isEqualTo("order");
        assertThat(child.getOutput().getValue()).isEqualTo("Pack(tea)@" + writer);

        new SampleWorker("now", "", "none").connect(runtime);
        calls.raise("order", "pay", "5");
        calls.raise("counter", "add", "c");
        calls.raise("counter", "add", "end");

        assertThat(calls.output("order")).isEqualTo("Pack(tea)@" + writer + " Charge(5)@now");
        assertThat(calls.output("counter")).isEqualTo("abc");
        assertThat(calls.client().purge("order", true, false).block(LIMIT)).isEqualTo(2);
        return calls;
    }
}
