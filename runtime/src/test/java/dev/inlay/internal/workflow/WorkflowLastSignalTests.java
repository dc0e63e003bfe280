package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowCancellation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A message around the end of a run is acted on, or its sender is refused. */
class WorkflowLastSignalTests {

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

    private static String collect(BeanLab.Scripted run) {
        run.items.add("first");
        while (!run.items.isEmpty()) {
            run.shop.slow(run.items.remove(0)).block();
        }
        return "";
    }

    @Test
    void aSignalBehindTheLastResultReachesTheLoopAlsoInAReplay() {
        beans.deploy(WorkflowLastSignalTests::collect);
        beans.start("w", "");
        lab.result(beans.client().suspend("w"));
        lab.pass(Duration.ofMinutes(2));
        beans.signal("w", "a");
        beans.signal("w", "b");
        lab.result(beans.client().resume("w"));
        lab.pass(Duration.ofSeconds(1));
        lab.killAll();
        beans.result("w");

        assertThat(beans.calls).containsOnlyOnce("first ended", "b ended").containsSubsequence("a ended", "b");
    }

    @Test
    void aRunThatWouldNeverWaitGetsTheSignalOfItsStart() {
        beans.deploy(run -> run.items.isEmpty()
                ? "nothing"
                : run.shop.slow(run.items.get(0)).block());
        lab.result(beans.client()
                .signalWithStart(
                        Script.class, StartOptions.withId("w"), script -> script.run(""), script -> script.add("a")));
        lab.pass(Duration.ofSeconds(1));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("a");
    }

    @Test
    void aSignalBehindTheOneThatEndsTheRunStillHasItsMethodCalled() {
        beans.deploy(run -> {
            run.onSignal = item -> run.flow.async(
                    () -> run.items.isEmpty() ? "" : run.shop.slow(item).block());
            run.flow.await(() -> run.items.size() == 1);
            return run.items.toString();
        });
        beans.start("w", "");
        lab.result(beans.client().suspend("w"));
        beans.signal("w", "a");
        beans.signal("w", "b");
        lab.result(beans.client().resume("w"));
        lab.pass(Duration.ofSeconds(1));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("[a]");
        assertThat(beans.calls).contains("b ended");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 3000", "true, 0", "true, 3000"})
    void eachSignalOfABurstIsBookedOrRefused(boolean writesDaprReminders, int stepMillis) {
        use(1, writesDaprReminders);
        beans.stepTime = Duration.ofMillis(stepMillis);
        beans.deploy(run -> {
            run.shop.echo("");
            while (!run.items.isEmpty()) {
                run.shop.echo(run.items.remove(0));
            }
            return "";
        });
        List<String> accepted = new ArrayList<>();
        List<WorkflowCallException.Reason> refusals = new ArrayList<>();
        for (int i = 0; i < 450; i++) {
            String id = "w" + i / 3;
            String item = "item " + i;
            beans.client()
                    .start(Script.class, StartOptions.withId(id).unlessExists(), script -> script.run(""))
                    .then(Mono.delay(Duration.ofMillis(lab.random.nextInt(120 + 4 * stepMillis)), lab.clock))
                    .then(beans.client().signal(Script.class, id, script -> script.add(item)))
                    .subscribe(
                            null,
                            error -> refusals.add(((WorkflowCallException) error).reason()),
                            () -> accepted.add(item));
        }
        lab.pass(Duration.ofMinutes(2));

        assertThat(accepted).isNotEmpty().hasSize(450 - refusals.size());
        assertThat(refusals).containsOnly(WorkflowCallException.Reason.ENDED);
        assertThat(beans.calls).filteredOn(call -> !call.isEmpty()).containsExactlyInAnyOrderElementsOf(accepted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancellationThatIsStoredDuringASlowStepPrecedesItsActivity(boolean writesDaprReminders) {
        use(1, writesDaprReminders);
        beans.stepTime = Duration.ofSeconds(10);
        beans.deploy(run -> run.shop.echo("delete"));
        beans.start("w", "");
        beans.cancel("w");

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(beans.calls).isEmpty();
    }
}
