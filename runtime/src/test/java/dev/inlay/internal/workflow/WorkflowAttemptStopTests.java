package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An attempt that has lost its right to run stops, wherever it runs. */
class WorkflowAttemptStopTests {

    private BeanLab beans = new BeanLab(1, 2, false);
    private Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    private void use(long seed, boolean writesDaprReminders) {
        close();
        beans = new BeanLab(seed, 2, writesDaprReminders);
        lab = beans.lab;
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void eachLossOfTheRightToRunInterrupts(boolean writesDaprReminders, boolean moves) {
        use(1, writesDaprReminders);
        List<String> kinds = List.of("cancel", "terminate", "purge", "fail", "lose", "continue", "task", "wanted");
        beans.deploy(run -> {
            if (run.input.isEmpty()) {
                return run.next();
            }
            Task<String> work = run.flow.async(() -> run.shop.slow(run.input).block());
            run.flow.any(List.of(work, run.flow.timer(Duration.ofSeconds(20))));
            switch (run.input) {
                case "fail" -> throw new WorkflowFailure("sold out");
                case "continue" -> run.flow.continueAsNew("");
                case "task" -> work.cancel();
                default -> {}
            }
            return run.input.equals("lose") ? "" : work.join();
        });
        kinds.forEach(kind -> beans.start(kind, kind));
        if (moves) {
            lab.moveAll(Duration.ZERO);
        }
        lab.pass(Duration.ofSeconds(5));
        beans.cancel("cancel");
        lab.result(beans.client().terminate("terminate"));
        lab.result(lab.client().purge("purge", true, true));
        lab.pass(Duration.ofSeconds(25));

        assertThat(List.of("cancel", "fail", "task"))
                .allMatch(id -> beans.info(id).status().hasEnded());
        lab.pass(Duration.ofMinutes(2));
        assertThat(beans.calls)
                .containsOnlyOnceElementsOf(kinds)
                .filteredOn(call -> call.endsWith("ended"))
                .containsExactly("wanted ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "suspended", "crashed"})
    void anAttemptThatWaitsForAPermitNeverBeginsAfterACancellation(String state) {
        lab.settings = new WorkflowSettings(false, 0, 1, Map.of());
        beans.deploy(run -> ""
                + run.flow.all(IntStream.range(0, 6)
                        .mapToObj(each ->
                                run.flow.async(() -> run.shop.slow("mail").block()))
                        .toList()));
        beans.start("w", "");
        lab.pass(Duration.ofSeconds(10));
        int begun = beans.calls.size();
        if (state.equals("suspended")) {
            lab.result(beans.client().suspend("w"));
        }
        beans.cancel("w");
        if (state.equals("crashed")) {
            lab.killAll();
        }
        lab.pass(Duration.ofMinutes(10));
        lab.result(beans.client().resume("w"));

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(begun).isBetween(1, 2);
        assertThat(beans.calls).filteredOn("mail"::equals).hasSize(begun);
    }

    @Test
    void theTimeoutOfOneCallReachesItsWorker() {
        beans.deploy(run -> {
            try {
                return run.flow
                        .withOptions(
                                run.shop, ActivityOptions.defaults().attempts(2).timeout(Duration.ofSeconds(5)))
                        .slow("a")
                        .block();
            } catch (ActivityFailure failure) {
                return failure.is(TimeoutException.class) + run.shop.slow("b").block();
            }
        });
        beans.start("w", "");

        assertThat(beans.result("w")).isEqualTo("trueb");
        assertThat(beans.calls).containsExactly("a", "a", "b", "b ended");
    }

    @Workflow(value = "Script", timeout = "10m")
    static class Limited extends BeanLab.Scripted {

        Limited(WorkflowContext flow, BeanLab.Shop shop, BeanLab.ChangedShop changed) {
            super(flow, shop, changed);
        }
    }

    @Test
    void aDeadlineEndsAWorkflowAtTheLimitOfItsHistory() {
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.echo("undo"));
            while (true) {
                run.shop.echo("x".repeat(300_000));
            }
        });
        beans.deployClasses(Limited.class);
        beans.start("w", "");
        beans.assertStalled("w", "the history exceeds");
        beans.calls.clear();

        assertThatThrownBy(() -> beans.result("w"))
                .hasRootCauseMessage("the workflow has not ended within its timeout");
        assertThat(beans.calls).containsExactly("undo");
    }

    @Test
    void aDeadlineCoversAllRunsAndLeavesEarlierWorkflowsAlone() {
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.slow("undo " + run.input).block());
            return run.flow.continueAsNew(run.next());
        });
        beans.start("earlier", "");
        beans.deployClasses(Limited.class);
        beans.start("w", "1");
        lab.pass(Duration.ofMinutes(9));
        beans.deployClasses(BeanLab.Scripted.class);
        beans.signal("w", "2");
        assertThat(beans.calls).isEmpty();
        beans.deployClasses(Limited.class);
        lab.pass(Duration.ofMinutes(3));

        assertThat(beans.calls).containsExactly("undo 2", "undo 2 ended");
        assertThatThrownBy(() -> beans.result("w"))
                .rootCause()
                .matches(failure -> ((WorkflowFailure) failure).is(TimeoutException.class));
        beans.cancel("earlier");
        assertThatThrownBy(() -> beans.result("earlier")).hasRootCauseInstanceOf(WorkflowCancellation.class);
    }
}
