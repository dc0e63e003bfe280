package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Waiting for a workflow in another instance. */
class WaitingTests {

    /** Far less than the time between two polls. */
    private static final Duration PROMPTLY = Duration.ofMillis(500);

    private final Lab lab = new Lab(1, 3, Lab.settings(false));

    WaitingTests() {
        lab.workflows.put("waits", flow -> flow.event("go"));
        lab.start("waits", "a", "");
    }

    private int owner() {
        return lab.instances.get(0).placement.owner("a");
    }

    /** In each instance, until polls are rare. */
    private List<CompletableFuture<WorkflowMetadata>> awaitEverywhere() {
        List<CompletableFuture<WorkflowMetadata>> ends = lab.instances.stream()
                .map(instance ->
                        instance.engine.client().await("a", Workflows::hasEnded).toFuture())
                .toList();
        lab.pass(Duration.ofSeconds(31));
        return ends;
    }

    private void assertEndIsSeenPromptly(List<CompletableFuture<WorkflowMetadata>> ends) {
        assertThat(ends).noneMatch(CompletableFuture::isDone);
        lab.raise("a", "go", "now");
        lab.pass(PROMPTLY);
        assertThat(ends)
                .allSatisfy(end -> assertThat(end)
                        .isCompletedWithValueMatching(
                                status -> status.getOutput().getValue().equals("now")));
    }

    @Test
    void theEndIsSeenWithoutAPollAndNothingStaysActive() {
        List<CompletableFuture<WorkflowMetadata>> ends = awaitEverywhere();
        lab.pass(Duration.ofSeconds(160));

        assertThat(lab.instances
                        .get(owner())
                        .client(RawActorClient.class)
                        .status()
                        .activeActors()
                        .values())
                .allMatch(count -> count == 0);
        assertEndIsSeenPromptly(ends);
    }

    @Test
    void aWaitFollowsAWorkflowThatMoves() {
        List<CompletableFuture<WorkflowMetadata>> ends = awaitEverywhere();

        lab.moveAll(Duration.ofMillis(200));
        lab.pass(Duration.ofSeconds(2));

        assertEndIsSeenPromptly(ends);
    }

    @Test
    void aWaitDoesNotDelayAShutdown() {
        List<CompletableFuture<WorkflowMetadata>> ends = awaitEverywhere();

        lab.instances.forEach(instance -> instance.engine.close());
        lab.pass(Duration.ofSeconds(1));

        assertThat(ends)
                .allSatisfy(end -> assertThat(end)
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withMessageContaining("the runtime is stopping"));
    }

    @Test
    void aWaitGoesOnWhenTheHostIsReplaced() {
        List<CompletableFuture<WorkflowMetadata>> ends = new ArrayList<>(awaitEverywhere());
        ends.remove(owner());

        lab.kill(owner());
        lab.pass(Duration.ofSeconds(3));

        assertEndIsSeenPromptly(ends);
    }

    /** daprd would take the end of the stream for the end of the workflow. */
    @Test
    void aStreamEndsWithItsWorkflowAndFailsIfThatMoves() {
        CompletableFuture<Long> interrupted = stream();
        lab.pass(PROMPTLY);
        lab.moveAll(Duration.ZERO);
        lab.pass(PROMPTLY);
        CompletableFuture<Long> whole = stream();
        lab.pass(PROMPTLY);
        lab.raise("a", "go", "now");
        lab.pass(PROMPTLY);

        assertThat(interrupted)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageEndingWith("error invoke actor method: remote actor moved");
        assertThat(whole).isCompletedWithValueMatching(statuses -> statuses >= 2);
    }

    private CompletableFuture<Long> stream() {
        String method = Protocol.WAIT_FOR_STATUS;
        InvokeRequest request =
                new InvokeRequest("", "POST", method, "", MessageHeaders.empty(), MessageBody.empty(), method);
        return lab.instances.get(owner()).client(RuntimeActorCalls.class).stream(
                        new ActorTypes(Lab.APP).workflows(""), "a", request)
                .count()
                .toFuture();
    }
}
