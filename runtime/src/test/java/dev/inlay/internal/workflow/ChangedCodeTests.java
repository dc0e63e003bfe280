package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A workflow class is replaced while its workflows are open. */
class ChangedCodeTests {

    private static final Function<Scripted, String> ORIGINAL =
            run -> run.shop.echo("a") + run.next() + run.shop.echo("b");

    private final BeanLab beans = new BeanLab(1, 2, false);

    @AfterEach
    void close() {
        beans.close();
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                change(
                        "step 0 is the activity 'Shop.echo' in the history, but the code asks for the activity 'Shop.echo-other'",
                        run -> run.shop.other("a") + run.next()),
                change("step 0 is the activity 'Shop.echo' in the history, but the code asks for a timer", run -> {
                    run.flow.sleep(Duration.ofSeconds(1));
                    return "";
                }),
                change("step 0 is the activity 'Shop.echo' in the history, but the code waits", Scripted::next),
                change(
                        "the code takes the activity 'Shop.echo' as step 1, where the history has none",
                        run -> run.shop.echo("a") + run.shop.echo("new") + run.next()),
                change("the code ends where the history goes on", run -> run.shop.echo("a")),
                change(
                        "calls WorkflowContext.once before step 1",
                        run -> run.shop.echo("a") + run.flow.once(String.class, () -> "x") + run.next()),
                change("the result of step 0, the activity 'Shop.echo', does not fit its type", run -> {
                    try {
                        return run.changed.echo("a") + run.next();
                    } catch (RuntimeException e) {
                        return "a step that has not failed was caught";
                    }
                }),
                change(
                        "its code has thrown ArithmeticException",
                        run -> run.shop.echo("a") + run.next().length() / run.items.size()));
    }

    private static Arguments change(String reason, Function<Scripted, String> code) {
        return Arguments.of(reason, code);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aChangeStallsNamesTheStepAndIsOverAfterARollback(String reason, Function<Scripted, String> changed) {
        beans.deploy(ORIGINAL);
        beans.start("w", "");
        beans.deploy(changed);
        beans.signal("w", "-");

        beans.assertStalled("w", reason);
        assertThat(beans.calls).containsExactly("a");

        beans.signal("w", "also accepted");
        beans.deploy(ORIGINAL);
        assertThat(beans.result("w")).isEqualTo("a-b");
        assertThat(beans.calls).containsExactly("a", "b");
    }

    @Test
    void anExceptionWhoseMessageKeepsChangingDoesNotFillTheHistory() {
        AtomicInteger count = new AtomicInteger();
        beans.deploy(run -> {
            throw new IllegalStateException("failure " + count.incrementAndGet());
        });
        beans.start("w", "");
        beans.lab.pass(Duration.ofHours(1));

        assertThat(count).hasValueGreaterThan(20);
        assertThat(beans.lab.result(beans.lab.client().history("w"))).hasSize(10);
    }

    @Test
    void aPatchAppliesOnlyToWorkflowsThatHadNotPassedItAndCanBeRemoved() {
        beans.deploy(ORIGINAL);
        beans.start("old", "");
        beans.deploy(run -> (run.flow.patched("check") ? run.shop.other("checked") : "")
                + ORIGINAL.apply(run)
                + run.flow.patched("check"));
        beans.start("new", "");
        beans.start("newest", "");
        beans.lab.killAll();
        beans.signal("old", "-");
        beans.signal("new", "-");

        assertThat(beans.result("old")).isEqualTo("a-bfalse");
        assertThat(beans.result("new")).isEqualTo("checkeda-btrue");

        beans.deploy(run -> run.shop.other("checked") + ORIGINAL.apply(run));
        beans.signal("newest", "-");
        assertThat(beans.result("newest")).isEqualTo("checkeda-b");
    }

    @Workflow(value = "Script", version = 2)
    static class Second {

        @Run
        public String run(String input) {
            return "second " + input;
        }
    }

    @Test
    void aWorkflowKeepsItsVersionUntilItContinuesAsNew() {
        beans.deploy(run -> run.next().equals("again") ? run.flow.continueAsNew("run") : "first");
        beans.start("ends", "");
        beans.start("continues", "");
        beans.deployClasses(Second.class);
        beans.start("new", "start");
        beans.signal("ends", "end");

        assertThat(beans.result("new")).isEqualTo("second start");
        beans.assertStalled("ends", "no @Workflow class for 'Script' with the version 1");

        beans.deployClasses(Scripted.class, Second.class);
        beans.signal("continues", "again");
        assertThat(beans.result("ends")).isEqualTo("first");
        assertThat(beans.result("continues")).isEqualTo("second run");
        assertThat(beans.info("continues").version()).isEqualTo("2");
    }

    @Test
    void theStartWarnsOfOpenWorkflowsWhoseClassIsGone() {
        beans.lab.index.exists = true;
        beans.deploy(Scripted::next);
        beans.start("w", "");
        beans.lab.pass(Duration.ofMinutes(1));

        try (LogLines log = new LogLines("dev.inlay.internal.workflow")) {
            beans.deployClasses(Scripted.class, Second.class);
            beans.lab.pass(Duration.ofSeconds(1));
            assertThat(log.at(Level.WARN)).isEmpty();

            beans.deployClasses(Second.class);
            beans.lab.pass(Duration.ofSeconds(1));
            assertThat(log.at(Level.WARN))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("no @Workflow class for 'Script' with the version 1")
                            && line.contains("'w'"));
        }
    }

    @Test
    void aWorkflowThatThisDeploymentLacksWaitsForIt() {
        beans.deploy(run -> "done");
        beans.deployClasses();
        beans.start("w", "");
        beans.lab.pass(Duration.ofMinutes(1));

        assertThat(beans.info("w").stuckReason()).contains("unknown_name", "no @Workflow class with the name 'Script'");

        beans.deployClasses(Scripted.class);
        assertThat(beans.result("w")).isEqualTo("done");
    }

    @Test
    void aReplayFollowsTheRetriesAndTimeoutsOfItsHistoryInsteadOfTodaysSettings() {
        beans.deploy(run -> run.shop.slow("a").block() + run.next());
        beans.start("without", "");
        beans.lab.pass(Duration.ofMinutes(2));
        beans.deploy(run -> {
            try {
                return run.changed.slow("a") + run.next();
            } catch (ActivityFailure failure) {
                return failure.is(TimeoutException.class) + run.next();
            }
        });
        beans.start("with", "");
        beans.lab.pass(Duration.ofMinutes(2));
        beans.lab.killAll();
        beans.signal("without", "-");
        beans.signal("with", "-");

        assertThat(beans.result("without")).isEqualTo("a-");
        assertThat(beans.result("with")).isEqualTo("true-");
    }
}
