package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stall never makes a suspension permanent. */
class StalledSuspensionTests {

    private static void startFailingCompensation(BeanLab beans) {
        beans.failing.add("refund");
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.echo("refund"));
            throw new WorkflowFailure("no stock");
        });
        beans.start("w", "");
    }

    private static void assertResumes(BeanLab beans) {
        beans.failing.clear();
        beans.calls.clear();
        beans.lab.pass(Duration.ofHours(2));
        assertThat(beans.calls).isEmpty();
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.SUSPENDED);

        beans.lab.result(beans.client().resume("w"));

        beans.lab.end("w");
        assertThat(beans.calls).containsExactly("refund");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuspensionThatMeetsTheBeginningOfASlowRetryCanBeResumed(boolean writesDaprReminders) {
        try (BeanLab beans = new BeanLab(1, 1, writesDaprReminders)) {
            beans.stepTime = Duration.ofSeconds(5);
            startFailingCompensation(beans);
            for (int second = 0; second < 600 && beans.calls.size() < 3; second++) {
                beans.lab.pass(Duration.ofSeconds(1));
            }
            // The step that sees the last regular attempt fail is running, so the suspension waits in the inbox.
            assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.RUNNING);
            beans.lab.result(beans.client().suspend("w"));

            assertResumes(beans);
            assertThat(beans.lab.result(beans.lab.client().history("w"))).anyMatch(HistoryEvent::hasExecutionStalled);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlowRetryCanBeSuspended(boolean writesDaprReminders) {
        try (BeanLab beans = new BeanLab(1, 1, writesDaprReminders)) {
            startFailingCompensation(beans);
            beans.lab.pass(Duration.ofMinutes(10));
            beans.assertStalled("w", "is still retried");

            beans.lab.result(beans.client().suspend("w"));

            assertResumes(beans);
        }
    }

    @Test
    void aSuspensionWhoseStepStallsCanBeUndoneBeforeTheCodeIsFixed() {
        try (BeanLab beans = new BeanLab(1, 1, false)) {
            beans.deploy(run -> run.shop.echo("a") + run.next());
            beans.start("w", "");
            beans.deploy(run -> run.shop.other("a") + run.next());
            beans.lab.result(beans.client().suspend("w"));
            beans.assertStalled("w", "Shop.echo");

            beans.lab.result(beans.client().resume("w"));

            beans.deploy(run -> run.shop.echo("a") + run.next());
            beans.signal("w", "b");
            assertThat(beans.result("w")).isEqualTo("ab");
        }
    }
}
