package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.WorkflowCallException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Waits for the result of a workflow that another instance hosts. */
class RemoteResultTests {

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;
    private final String id = beans.idOn(1, "w");

    @BeforeEach
    void start() {
        beans.deploy(run -> run.shop.echo(run.next()));
        beans.start(id, "");
    }

    @AfterEach
    void close() {
        beans.close();
    }

    private CompletableFuture<String> result(String of) {
        return beans.clientOf(0).result(of, String.class).toFuture();
    }

    @Test
    void aShortWaitReadsNothingFromTheStoreAndOpensNoStream() {
        long calls = lab.store.calls;
        CompletableFuture<String> result = result(id);
        lab.pass(Duration.ofMillis(100));
        assertThat(lab.store.calls).isEqualTo(calls);

        beans.signal(id, "done");

        assertThat(result).isCompletedWithValue("done");
        assertThat(lab.openedStreams).isZero();
    }

    @Test
    void aLongWaitEndsWithTheWorkflow() {
        CompletableFuture<String> result = result(id);
        lab.pass(Duration.ofMinutes(5));
        assertThat(result).isNotDone();

        beans.signal(id, "done");

        assertThat(result).isCompletedWithValue("done");
    }

    @Test
    void aWaitDelaysNoMoveOfTheWorkflow() {
        CompletableFuture<String> result = result(id);
        lab.pass(Duration.ofMillis(20));

        lab.moveAll(Duration.ZERO);
        beans.signal(id, "done");

        assertThat(beans.calls).containsExactly("done");
        lab.pass(Duration.ofSeconds(3));
        assertThat(result).isCompletedWithValue("done");
    }

    @Test
    void theStoreAnswersForAHostThatIsPaused() {
        beans.signal(id, "done");
        lab.instances.get(1).network.pause(Duration.ofHours(1));

        CompletableFuture<String> result = result(id);
        lab.pass(Duration.ofSeconds(2));

        assertThat(result).isCompletedWithValue("done");
    }

    @Test
    void theStoreAnswersAtOnceForAHostThatLacksTheMethod() {
        beans.signal(id, "done");
        lab.unknownMethods = Set.of(Protocol.AWAIT_END);

        CompletableFuture<String> result = result(id);
        lab.pass(Duration.ofMillis(100));

        assertThat(result).isCompletedWithValue("done");
    }

    @Test
    void anUnknownWorkflowIsReportedAtOnce() {
        CompletableFuture<String> result = result(beans.idOn(1, "unknown"));
        lab.pass(Duration.ofMillis(100));

        assertThatThrownBy(() -> result.getNow(null))
                .cause()
                .isInstanceOfSatisfying(
                        WorkflowCallException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(WorkflowCallException.Reason.NOT_FOUND));
    }
}
