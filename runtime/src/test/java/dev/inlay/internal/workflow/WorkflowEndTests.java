package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of open tasks and of signals when the run of a workflow class ends, and how long it can last. */
class WorkflowEndTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    @Test
    void theTaskOfALastSignalIsRetriedAndLaterSignalsGoToTheNextRun() {
        beans.deploy(run -> {
            run.onSignal = item -> run.flow.async(() -> run.shop.other(item));
            String all = run.input + run.next();
            return all.length() == 3 ? all : run.flow.continueAsNew(all);
        });
        beans.failing.addAll(List.of("a", "c"));
        beans.start("w", "");

        beans.signal("w", "a");
        beans.signal("w", "b");
        lab.killAll();
        beans.signal("w", "c");
        beans.failing.remove("a");
        lab.pass(MINUTE);
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.RUNNING);
        beans.failing.clear();

        assertThat(beans.result("w")).isEqualTo("abc");
        assertThat(beans.calls).startsWith("a", "a", "b", "c", "c");
    }

    @Test
    void aSignalDuringAFinallyBlockGoesToTheNextRunAndACancellationDoesNot() {
        beans.deploy(run -> {
            if (!run.input.isEmpty()) {
                return run.next();
            }
            try {
                return run.flow.continueAsNew("next");
            } finally {
                run.shop.slow("close").block();
            }
        });
        beans.start("signalled", "");
        beans.start("cancelled", "");

        beans.signal("signalled", "kept");
        beans.cancel("cancelled");

        assertThat(beans.result("signalled")).isEqualTo("kept");
        assertThatThrownBy(() -> beans.result("cancelled")).hasRootCauseInstanceOf(WorkflowCancellation.class);
    }

    @Test
    void aTaskThatHasLostARaceHoldsNothingUp() {
        beans.deploy(run -> {
            Task<String> slow = run.flow.async(() -> run.shop.slow("slow").block());
            Task<?> first = run.flow.any(List.of(slow, run.flow.timer(Duration.parse(run.input))));
            return first.equals(slow) ? slow.join() : "timeout";
        });

        beans.start("short", "PT1S");
        assertThat(beans.result("short")).isEqualTo("timeout");
        assertThat(beans.calls).containsExactly("slow");

        beans.start("long", "PT1H");
        assertThat(beans.result("long")).isEqualTo("slow");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureCancelsTheChildrenAndWaitsForThemBeforeItCompensates(boolean isAtOnce) {
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.echo("undo " + run.input));
            if (run.input.equals("child")) {
                return run.shop.stubborn("pack").join() + run.shop.echo("ship");
            }
            run.flow.async(() -> run.flow.child(Script.class).run("child"));
            throw new WorkflowFailure(isAtOnce ? "declined" : run.next());
        });

        beans.start("w", "parent");
        if (!isAtOnce) {
            beans.signal("w", "declined");
        }

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseMessage("declined");
        assertThat(beans.calls).containsExactly("pack", "pack ended", "undo child", "undo parent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChildLeavesAnotherWorkflowWithItsIdAlone(boolean hasEnded) {
        beans.deploy(run -> {
            if (run.input.equals("other")) {
                return run.next();
            }
            Task<String> child =
                    run.flow.async(() -> run.flow.child(Script.class, "taken").run("other"));
            if (!hasEnded) {
                throw new WorkflowFailure("cancels its child");
            }
            try {
                return child.join();
            } catch (ChildWorkflowFailure failure) {
                return failure.reason();
            }
        });
        beans.start("taken", "other");
        if (hasEnded) {
            beans.signal("taken", "first");
        }

        beans.start("w", "parent");
        lab.pass(MINUTE);

        if (hasEnded) {
            assertThat(beans.result("w")).contains("already exists");
        } else {
            assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
            beans.signal("taken", "first");
        }
        assertThat(beans.result("taken")).isEqualTo("first");
    }

    @Test
    void aSecondCancellationDoesNotAbortTheCleanUp() {
        beans.deploy(run -> {
            try {
                return run.next();
            } catch (WorkflowCancellation cancelled) {
                run.flow.sleep(MINUTE);
                return run.shop.echo("cleaned");
            }
        });
        beans.start("w", "");

        beans.cancel("w");
        beans.cancel("w");

        assertThat(beans.result("w")).isEqualTo("cleaned");
    }

    @Test
    void theFailureOfASignalWaitsForTheActivityAndDoesNotBreakACompensation() {
        beans.deploy(run -> {
            run.onSignal = item -> {
                throw new WorkflowFailure(item);
            };
            run.flow.onFailure(() -> run.shop.slow("refund").block());
            return run.shop.stubborn("charge").join() + run.shop.echo("ship");
        });
        beans.start("w", "");

        beans.signal("w", "rejected");
        lab.pass(MINUTE);
        beans.signal("w", "rejected again");

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseMessage("rejected");
        assertThat(beans.calls).containsExactly("charge", "charge ended", "refund", "refund ended");
    }

    @Test
    void aFailureNamesItsRootCause() {
        beans.deploy(run -> run.shop.echo("commit"));
        beans.failing.add("commit");
        beans.start("w", "");

        assertThatThrownBy(() -> beans.result("w"))
                .hasMessageEndingWith("commit is broken; caused by java.io.IOException: the disk is full");
    }

    @Test
    @Tag("slow")
    void anActivityWithoutALimitOutlastsAnOutageOfDays() {
        beans.deploy(run -> run.shop.insist("call"));
        beans.failing.add("call");
        beans.start("w", "");

        lab.pass(Duration.ofHours(2));
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.RUNNING);
        lab.pass(Duration.ofDays(2));
        beans.assertStalled("w", "the activity 'Shop.insist' has failed", "call is broken");
        beans.failing.clear();
        lab.pass(Duration.ofHours(1));

        assertThat(beans.result("w")).isEqualTo("call");
    }

    @Test
    void aStalledWorkflowWithAFullInboxGoesOnWhenItsCodeIsFixed() {
        String item = "x".repeat(500_000);
        beans.deploy(run ->
                IntStream.range(0, 5).mapToObj(each -> run.next()).toList().get(5));
        beans.start("w", "0");
        IntStream.range(0, 11).forEach(each -> beans.signal("w", item));
        beans.assertStalled("w", "IndexOutOfBounds");

        beans.deploy(run -> {
            IntStream.range(0, 5).forEach(each -> run.next());
            return run.input.equals("0") ? run.flow.continueAsNew("1") : "done";
        });

        assertThat(beans.result("w")).isEqualTo("done");
    }
}
