package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions of {@code async}, and signals and updates that wait, have the results of plain Java. */
class WorkflowBranchTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    @Test
    void aFunctionComputesCatchesAndTakesSeveralStepsAlsoInAReplay() {
        beans.deploy(run -> run.flow
                .all(List.of(
                        run.flow.async(() -> run.shop.echo("tea").length() * 3),
                        run.flow.async(() ->
                                run.shop.echo(run.next()) + run.shop.slow("b").block()),
                        run.flow.async(() -> {
                            try {
                                return run.shop.echo("broken");
                            } catch (ActivityFailure failure) {
                                return "caught";
                            }
                        }),
                        run.flow.async(() -> "no step")))
                .toString());
        beans.failing.add("broken");
        beans.start("w", "");
        lab.killAll();
        beans.signal("w", "a");

        assertThat(beans.result("w")).isEqualTo("[9, ab, caught, no step]");
        await().until(() -> beans.threads.getActiveCount() == 0);
    }

    @Test
    void aRunKeepsItsExecutorAfterACrashInItsFirstStep() {
        try (BeanLab dapr = new BeanLab(1, 2, true)) {
            dapr.deploy(run -> run.flow.async(() -> run.shop.echo("tea") + "!").join() + run.next());
            for (int millis = 0; millis < 120; millis += 3) {
                String id = "w" + millis;
                dapr.repeat(client -> client.start(Script.class, id, script -> script.run("")));
                dapr.lab.pass(Duration.ofMillis(millis));
                dapr.lab.killAll();
                dapr.lab.pass(Duration.ofMinutes(3));
                dapr.signal(id, "?");

                assertThat(dapr.result(id)).isEqualTo("tea!?");
            }
        }
    }

    @Test
    void aBranchThatWaitsWithTheMonitorOfItsWorkflowStalls() {
        beans.deploy(run -> run.flow
                .async(() -> {
                    synchronized (run) {
                        return run.next();
                    }
                })
                .join());
        beans.start("w", "");

        beans.assertStalled("w", "WorkflowContext.newLock");
    }

    @Test
    void noSignalChangesTheListOfAFanOutThatWaitsForThreads() {
        beans.deploy(run -> {
            run.items.addAll(Collections.nCopies(510, "x"));
            for (String item : run.items) {
                run.flow.async(() -> run.shop.slow(item).block() + "!");
            }
            run.flow.await(() -> run.items.contains("added"));
            return "" + run.items.size();
        });
        beans.start("w", "");
        beans.signal("w", "added");

        assertThat(beans.result("w")).isEqualTo("511");
    }

    @Test
    void anExceptionBeforeTheFirstWaitIsThrownByAsyncAndALaterBugStalls() {
        beans.deploy(run -> {
            try {
                run.flow.async(() -> Integer.parseInt(run.input.equals("late") ? run.shop.echo("x") : "x"));
                return "started";
            } catch (NumberFormatException e) {
                return "caught";
            }
        });
        beans.start("early", "early");
        beans.start("late", "late");

        assertThat(beans.result("early")).isEqualTo("caught");
        beans.assertStalled("late", "NumberFormatException");
    }

    @Test
    void anEvictionReleasesTheThreadsOfBranchesAndTheirFinallyTakesNoStep() {
        beans.deploy(run -> run.flow
                .async(() -> {
                    try {
                        return run.next();
                    } finally {
                        run.shop.echo("close");
                    }
                })
                .join());
        beans.start("w", "");
        lab.pass(Duration.ofMinutes(5));

        await().until(() -> beans.threads.getActiveCount() == 0);
        assertThat(beans.calls).isEmpty();
        beans.signal("w", "a");
        assertThat(beans.result("w")).isEqualTo("a");
        assertThat(beans.calls).containsExactly("close");
    }

    @Test
    @Tag("slow")
    void tenThousandFunctionsThatComputeShareFiveHundredThreads() {
        beans.deploy(run -> ""
                + run
                        .flow
                        .all(IntStream.range(0, 10_000)
                                .mapToObj(number ->
                                        run.flow.async(() -> run.shop.echo("x").length() * 3))
                                .toList())
                        .stream()
                        .mapToInt(each -> each)
                        .sum());
        beans.start("w", "");

        assertThat(beans.result("w")).isEqualTo("30000");
        // A thread that has just ended its branch may not be back in the pool yet.
        assertThat(beans.threads.getLargestPoolSize()).isLessThan(1_000);
    }

    @Test
    @Tag("slow")
    void tooManySleepingFunctionsStallAndReleaseTheirThreads() {
        beans.deploy(run -> {
            IntStream.rangeClosed(0, 5_000).forEach(number -> run.flow.async(() -> run.flow.sleep(MINUTE)));
            return "";
        });
        beans.start("w", "");

        assertThat(beans.info("w").stuckReason()).contains("more than 5000 functions", "batches");
        await().atMost(MINUTE).until(() -> beans.threads.getActiveCount() == 0);
    }

    @Test
    @Tag("slow")
    void aBurstOfSignalsThatWaitForALockKeepsItsOrder() {
        beans.deploy(run -> {
            AtomicBoolean isLocked = new AtomicBoolean();
            run.onSignal = item -> {
                run.flow.await(() -> !isLocked.get());
                isLocked.set(true);
                run.shop.echo(item);
                isLocked.set(false);
            };
            run.flow.await(() -> !run.items.isEmpty() && !run.flow.hasRunningHandlers());
            return run.items.toString();
        });
        List<String> items =
                IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();
        beans.start("w", "");
        lab.result(beans.client().suspend("w"));
        items.forEach(item -> beans.signal("w", item));
        lab.result(beans.client().resume("w"));

        assertThat(beans.result("w")).isEqualTo(items.toString());
        assertThat(beans.threads.getLargestPoolSize()).isLessThan(1_000);
    }

    @Test
    void anUpdateWaitsForItsActivityAndTheRunWaitsForTheUpdate() {
        beans.deploy(run -> {
            run.onUpdate = run.shop::echo;
            run.flow.await(() -> run.items.contains("last"));
            return run.items.toString();
        });
        beans.failing.add("broken");
        beans.start("w", "");

        assertThatThrownBy(() -> beans.update("w", "1", "broken")).hasMessageContaining("broken is broken");
        assertThatThrownBy(() -> beans.update("w", "2", "")).hasMessageContaining("an item is empty");
        lab.killAll();
        assertThat(beans.update("w", "3", "last")).isEqualTo(2);
        assertThat(beans.result("w")).isEqualTo("[broken, last]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpdateThatWaitsForAFailingRunGetsAReply(boolean isSetFirst) {
        beans.deploy(run -> {
            run.onUpdate = item -> run.flow.await(() -> run.input.equals("set"));
            run.next();
            run.input = isSetFirst ? "set" : "";
            throw new WorkflowFailure("declined");
        });
        beans.start("w", "");

        assertThat(lab.<String>result(beans.client().update(Script.class, "w", script -> {
                    try {
                        return "size " + script.addChecked("a");
                    } catch (WorkflowFailure failure) {
                        return failure.getMessage();
                    }
                })))
                .isEqualTo(isSetFirst ? "size 0" : "the task was cancelled");
        assertThatThrownBy(() -> beans.result("w")).hasRootCauseMessage("declined");
    }

    @Test
    void theFunctionOfAClientGetsTheRealResultAndRunsOnceIfItOnlyReturnsIt() {
        beans.deploy(run -> run.shop.slow("work").block());
        beans.start("w", "");
        Iterator<String> items = List.of("a").iterator();

        assertThat(lab.<Integer>result(
                        beans.client().update(Script.class, "w", script -> script.addChecked(items.next()))))
                .isOne();
        assertThat(lab.<Integer>result(
                        beans.client().update(Script.class, "w", script -> 100 / script.addChecked("b"))))
                .isEqualTo(50);
        assertThatThrownBy(() -> lab.result(beans.client()
                        .update(Script.class, "w", script -> script.addChecked("c") + script.addChecked("d"))))
                .hasMessageContaining("expected: one method with @Update");
        assertThat(beans.update("w", "1", "e")).isEqualTo(3);
    }

    @Test
    void continuingAsNewStallsInsteadOfLosingAWaitingBranch() {
        beans.deploy(run -> {
            if (run.input.equals("function")) {
                run.flow.async(run::next);
            }
            run.onSignal = item -> run.flow.sleep(Duration.ofHours(1));
            run.flow.sleep(Duration.ofSeconds(5));
            return run.flow.continueAsNew("");
        });
        beans.start("function", "function");
        beans.start("signal", "");
        beans.signal("signal", "a");

        beans.assertStalled("function", "join or cancel its task");
        beans.assertStalled("signal", "hasRunningHandlers");
    }

    @Test
    void anyReturnsTheTaskThatHasEndedFirst() {
        beans.deploy(run -> {
            Task<?> deadline = run.flow.timer(Duration.ofSeconds(5));
            Task<?> quote = run.flow.async(() -> run.shop.echo("quote"));
            run.flow.sleep(MINUTE);
            return "" + run.flow.any(List.of(deadline, quote)).join();
        });
        beans.start("w", "");

        assertThat(beans.result("w")).isEqualTo("quote");
    }

    @Test
    void onlyAFailureThatNobodyHasSeenIsLogged() {
        beans.deploy(run -> {
            Task<String> seen = run.flow.async(() -> run.shop.echo("seen"));
            run.flow.async(() -> run.shop.echo("cancelled")).cancel();
            run.flow.async(() -> run.shop.echo("unseen"));
            try {
                return seen.join();
            } catch (ActivityFailure failure) {
                return "caught";
            }
        });
        beans.failing.addAll(List.of("seen", "unseen"));
        try (LogLines log = new LogLines("dev.inlay.internal.workflow")) {
            beans.start("w", "");

            assertThat(beans.result("w")).isEqualTo("caught");
            assertThat(log.at(Level.WARN))
                    .filteredOn(line -> line.contains("ignores"))
                    .singleElement()
                    .asString()
                    .contains("1 of its tasks", "Shop.echo", "unseen is broken");
        }
    }

    @Test
    void workflowsWithTheLongestIdsHaveChildrenAndGrandchildren() {
        beans.deploy(run -> run.input.length() == 2
                ? run.flow.id()
                : run.flow.child(Script.class).run(run.input + "x"));
        List<String> ids = List.of("x".repeat(256), "x".repeat(255) + "y", "x" + "😀".repeat(127));
        ids.forEach(id -> beans.start(id, ""));

        assertThat(ids.stream().map(beans::result))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.startsWith("x") && id.length() <= 256);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uusu", "su", "suu", "us", "usuu"})
    void anAddedRemovedOrMovedUuidStalls(String changed) {
        beans.deploy(run -> uuidsAndSteps(run, "usu") + run.next());
        beans.start("w", "");
        beans.deploy(run -> uuidsAndSteps(run, changed) + run.next());
        beans.signal("w", "");

        beans.assertStalled("w", "WorkflowContext.uuid", "patched");
    }

    private static String uuidsAndSteps(Scripted run, String steps) {
        return steps.chars()
                .mapToObj(step -> step == 'u' ? run.flow.uuid().toString() : run.shop.echo("step"))
                .collect(Collectors.joining());
    }

    @Test
    void aRerunKeepsTheUuidsBeforeItsStepAndGetsNewOnesAfterIt() {
        beans.deploy(run -> {
            String uuids = IntStream.range(0, 3)
                    .mapToObj(step -> {
                        String uuid = run.flow.uuid().toString();
                        run.flow.async(() -> run.shop.echo(uuid));
                        return uuid;
                    })
                    .collect(Collectors.joining(" "));
            run.flow.sleep(Duration.ofMinutes(5));
            return uuids;
        });
        beans.start("w", "");
        String[] source = beans.result("w").split(" ", -1);

        String[] rerun = rerun("w", "x", 0);
        String[] second = rerun("x", "y", 1);

        assertThat(rerun).startsWith(source[0]).doesNotContain(source[1], source[2]);
        assertThat(second).startsWith(source[0], rerun[1]).doesNotContain(source[2], rerun[2]);
        assertThat(beans.calls).contains(rerun).contains(second);
    }

    private String[] rerun(String source, String id, int step) {
        lab.result(lab.client()
                .rerun(RerunWorkflowFromEventRequest.newBuilder()
                        .setSourceInstanceID(source)
                        .setNewInstanceID(id)
                        .setEventID(step)
                        .build()));
        return beans.result(id).split(" ", -1);
    }
}
