package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At which step the cancellation of a workflow or a task takes effect. */
class WorkflowCancellationTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    private void assertCancelled(String... calls) {
        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(beans.calls).containsExactly(calls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"activity", "remote", "child", "unjoined", "suspended"})
    void nothingBeginsIfTheCancellationPrecedesTheStartTime(String kind) {
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.slow("undo " + run.input).block());
            return switch (run.input) {
                case "remote" -> run.changed.slow("delete");
                case "child" -> run.flow.child(Script.class).run("activity");
                case "unjoined" ->
                    "" + run.flow.async(() -> run.shop.echo("delete")).isDone();
                default -> run.shop.echo("delete");
            };
        });
        lab.result(beans.client()
                .start(
                        Script.class,
                        StartOptions.withId("w").startAt(lab.time.now().plusSeconds(30)),
                        script -> script.run(kind)));
        if (kind.equals("suspended")) {
            beans.client().suspend("w").onErrorComplete().subscribe();
            lab.pass(Duration.ofSeconds(1));
        }
        beans.cancel("w");
        if (kind.equals("suspended")) {
            lab.pass(MINUTE);
            assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.SUSPENDED);
            lab.killAll();
            lab.result(beans.client().resume("w"));
        }

        assertCancelled("undo " + kind, "undo " + kind + " ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "retry"})
    void nothingBeginsThatHasBecomeDueDuringASuspension(String next) {
        beans.deploy(run -> {
            run.shop.echo(run.input);
            run.flow.sleep(Duration.ofSeconds(30));
            return run.shop.echo("delete");
        });
        beans.failing.add("retry");
        beans.start("w", next);
        lab.result(beans.client().suspend("w"));
        lab.pass(MINUTE);
        beans.cancel("w");
        lab.result(beans.client().resume("w"));

        assertCancelled(next);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 90, 150})
    void aFinallyBlockRunsWholeWheneverTheCancellationComes(int seconds) {
        beans.deploy(run -> {
            run.shop.stubborn("rent").join();
            try {
                run.shop.stubborn("compute").join();
            } finally {
                run.shop.slow("wipe").block();
                run.flow.async(() -> run.shop.echo("return")).join();
            }
            return run.shop.echo("publish");
        });
        beans.start("w", "");
        lab.pass(Duration.ofSeconds(seconds));
        beans.cancel("w");

        assertCancelled(("rent,rent ended," + (seconds < 60 ? "" : "compute,compute ended,") + "wipe,wipe ended,return")
                .split(",", -1));
    }

    @Test
    void anUncancellableBlockKeepsItsTimersRetriesAndTasks() {
        beans.deploy(run -> {
            run.flow.uncancellable(() -> {
                run.flow.async(() -> run.shop.echo("debit")).join();
                run.flow.sleep(MINUTE);
                run.shop.echo("credit");
            });
            return run.shop.echo("mail");
        });
        beans.failing.add("debit");
        beans.start("w", "");
        beans.cancel("w");
        beans.failing.clear();

        assertCancelled("debit", "debit", "credit");
    }

    @Test
    void eachBranchCleansUpBeforeTheCompensationsAndALaterSignalWithAStepIsRefused() {
        beans.deploy(run -> {
            run.onSignal = item -> run.flow.async(() -> run.shop.echo(item));
            run.flow.onFailure(() -> run.shop.echo("undo"));
            run.flow.async(() -> {
                try {
                    run.next();
                } catch (WorkflowCancellation cancelled) {
                    run.flow.sleep(MINUTE);
                    run.shop.echo("clean");
                }
            });
            return run.next();
        });
        beans.start("w", "");
        beans.cancel("w");
        assertThatThrownBy(() -> beans.signal("w", "late")).hasMessageContaining("is being cancelled");

        assertCancelled("clean", "undo");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 90})
    void aCompensationGetsTheSignalThatItWaitsFor(int seconds) {
        beans.deploy(run -> {
            run.onSignal = item -> run.flow.uncancellable(() -> run.flow.async(() -> run.shop.echo("audit")));
            run.flow.onFailure(() -> run.shop.echo(run.next()));
            return run.shop.slow("ship").block() + run.shop.echo("bill");
        });
        beans.start("w", "");
        beans.cancel("w");
        lab.pass(Duration.ofSeconds(seconds));
        beans.signal("w", "returned");

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(beans.calls).contains("returned", "audit").doesNotContain("bill");
    }

    @Test
    void aRunDoesNotCompleteIfTheCancellationHasStoppedATaskThatNobodyJoins() {
        beans.deploy(run -> {
            run.flow.async(() -> run.shop.echo(run.next()));
            return run.shop.stubborn("last").join();
        });
        beans.start("w", "");
        beans.cancel("w");

        assertCancelled("last", "last ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "retry", "child", "nested", "joining"})
    void aCancelledTaskEndsAndTheOthersGoOn(String kind) {
        beans.deploy(run -> {
            if (run.input.isEmpty()) {
                return run.next();
            }
            Task<String> other = run.flow.async(run::next);
            Task<?> task = switch (kind) {
                case "timer" -> run.flow.timer(Duration.ofDays(1));
                case "retry" -> run.flow.async(() -> run.shop.insist("broken"));
                case "child" ->
                    run.flow.async(() -> run.flow.child(Script.class).run(""));
                case "nested" -> run.flow.async(() -> run.flow.async(run::next).join());
                default -> run.flow.async(other::join);
            };
            run.flow.sleep(Duration.ofSeconds(5));
            task.cancel();
            try {
                return "" + task.join();
            } catch (TaskCancellation cancelled) {
                return run.shop.echo("cancelled") + other.join();
            }
        });
        beans.failing.add("broken");
        beans.start("w", "parent");
        lab.pass(Duration.ofMinutes(5));

        assertThat(beans.calls).endsWith("cancelled");
        assertThat(lab.scheduler.names()).isEmpty();
        beans.signal("w", "!");
        assertThat(beans.result("w")).isEqualTo("cancelled!");
    }

    @Test
    void theLoserOfARaceRunsItsFinallyBlockBeforeTheRunCompletes() {
        beans.deploy(run -> {
            Task<String> loser = run.flow.async(() -> {
                try {
                    return run.next();
                } finally {
                    run.shop.echo("unlock");
                }
            });
            run.flow.any(List.of(loser, run.flow.async(run::next), run.flow.timer(MINUTE)));
            return "timeout";
        });
        beans.start("w", "");

        assertThat(beans.result("w")).isEqualTo("timeout");
        assertThat(beans.calls).containsExactly("unlock");
        await().until(() -> beans.threads.getActiveCount() == 0);
    }
}
