package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure or a reason to stop arrives where it belongs. */
class WorkflowFailureDeliveryTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    private void startWithTimeout(Function<Scripted, String> code) {
        beans.deploy(code);
        beans.send(beans.client()
                .start(
                        Script.class,
                        StartOptions.withId("w").timeout(Duration.ofMinutes(10)),
                        script -> script.run("")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cancel timeout signal", "timeout cancel signal", "signal timeout cancel", "signal signal cancel"
            })
    void eachReasonToStopIsDeliveredAfterAnyOther(String reasons) {
        startWithTimeout(run -> {
            run.onSignal = item -> {
                throw new WorkflowFailure("signal");
            };
            List<String> got = new ArrayList<>();
            while (got.size() < 3) {
                try {
                    run.flow.sleep(Duration.ofDays(1));
                } catch (WorkflowFailure e) {
                    got.add(
                            e instanceof WorkflowCancellation
                                    ? "cancel"
                                    : e.getMessage().equals("signal") ? "signal" : "timeout");
                }
            }
            return String.join(" ", got);
        });
        for (String reason : reasons.split(" ", -1)) {
            switch (reason) {
                case "cancel" -> beans.cancel("w");
                case "signal" -> beans.signal("w", "");
                default -> lab.pass(Duration.ofMinutes(11));
            }
            lab.killAll();
        }

        assertThat(beans.result("w")).isEqualTo(reasons);
    }

    @Test
    void reasonsThatComeDuringOneActivityAreAllDeliveredAndARepeatedCancellationIsNot() {
        beans.deploy(run -> {
            run.onSignal = item -> {
                throw new WorkflowFailure(item);
            };
            run.shop.stubborn("charge").join();
            StringBuilder got = new StringBuilder();
            for (int i = 0; i < 4; i++) {
                try {
                    got.append(run.shop.echo("."));
                } catch (WorkflowFailure e) {
                    got.append(e instanceof WorkflowCancellation ? "c" : e.getMessage());
                }
            }
            return got.toString();
        });
        beans.start("w", "");
        beans.signal("w", "1");
        beans.signal("w", "2");
        beans.cancel("w");
        beans.cancel("w");

        assertThat(beans.result("w")).isEqualTo("c12.");
    }

    @Test
    void aTaskThatHasSurvivedTheTimeoutCanBeCancelled() {
        startWithTimeout(run -> {
            Task<String> task = run.flow.async(() -> {
                try {
                    return run.next();
                } catch (WorkflowFailure timeout) {
                    return run.next();
                }
            });
            try {
                run.next();
            } catch (WorkflowFailure timeout) {
                task.cancel();
            }
            try {
                return task.join();
            } catch (TaskCancellation cancelled) {
                return "stopped";
            }
        });

        assertThat(beans.result("w")).isEqualTo("stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "task", "wait"})
    void theFailedStepOfASignalIsNotTheFailureOfAnotherStep(String place) {
        beans.failing.addAll(List.of("text", "charge"));
        beans.deploy(run -> {
            run.onSignal = run.shop::echo;
            try {
                return switch (place) {
                    case "call" -> run.shop.insist("charge");
                    case "task" ->
                        run.flow.async(() -> run.shop.insist("charge")).join();
                    default -> run.next();
                };
            } catch (ActivityFailure declined) {
                return "declined";
            }
        });
        beans.start("w", "");
        beans.signal("w", "text");

        assertThat(lab.end("w").getFailureDetails().getErrorMessage()).contains("text is broken");
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
    }

    @Test
    void aStoredRunWhoseWaitHasCaughtTheFailureOfASignalGoesOn() {
        lab.store.load("caught-signal-failure.txt");
        beans.deploy(run -> {
            run.onSignal = run.shop::echo;
            try {
                return run.next();
            } catch (ActivityFailure declined) {
                return "declined " + run.next();
            }
        });

        beans.signal("w", "later");

        assertThat(beans.result("w")).isEqualTo("declined later");
    }

    private static String reserve(Scripted run, boolean inTask) {
        return inTask ? run.flow.async(() -> run.shop.echo("reserve")).join() : run.shop.echo("reserve");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCatchOfTheActivitysOwnExceptionStallsUntilItIsCorrected(boolean inTask) {
        beans.failing.add("reserve");
        beans.deploy(run -> {
            try {
                run.items.add(reserve(run, inTask));
                return "reserved";
            } catch (IllegalStateException soldOut) {
                return run.shop.echo("backorder");
            } catch (RuntimeException e) {
                return run.shop.echo("dropped");
            }
        });
        beans.start("w", "");
        beans.assertStalled("w", "catch of IllegalStateException", "catch ActivityFailure");

        beans.deploy(run -> {
            try {
                return reserve(run, inTask);
            } catch (IllegalStateException ofOtherCode) {
                return "";
            } catch (ActivityFailure e) {
                return run.shop.echo(e.is(IllegalStateException.class) ? "backorder" : "dropped");
            }
        });

        assertThat(beans.result("w")).isEqualTo("backorder");
        assertThat(beans.calls).doesNotContain("dropped");
    }

    @Test
    void aFinallyBlockRunsAfterACancellationInAClassWithoutLineNumbers() {
        beans.deploy(CompiledCode.of("""
                @Activities interface Machines { Mono<String> compute(); void note(String text); }
                record Rental(List<String> effects, Mono<?> minute) implements Machines {
                    public Mono<String> compute() { return minute.thenReturn("done"); }
                    public void note(String text) { effects.add(text); }
                }
                @Workflow class Script {
                    final Machines machines;
                    Script(Machines machines) { this.machines = machines; }
                    @Run public String run(String input) {
                        try {
                            machines.compute().block();
                            if (input.equals("returns")) return "early";
                            if (input.equals("continues")) machines.note("inside");
                        } finally {
                            machines.note("wipe " + input);
                            machines.note("return " + input);
                        }
                        machines.note("publish");
                        return "";
                    }
                }""", "-g:none"));
        List<String> ids = List.of("ends", "returns", "continues");
        ids.forEach(id -> lab.start("Script", id, '"' + id + '"'));
        lab.pass(Duration.ofSeconds(10));
        ids.forEach(beans::cancel);
        lab.pass(MINUTE);

        assertThat(beans.calls)
                .containsExactlyInAnyOrderElementsOf(ids.stream()
                        .flatMap(id -> List.of("wipe " + id, "return " + id).stream())
                        .toList());
    }

    @Test
    void eachJoinReturnsTheSameObject() {
        beans.deploy(CompiledCode.of("""
                @Activities interface Mail { List<String> readers(); }
                record Post(List<String> effects, Mono<?> minute) implements Mail {
                    public List<String> readers() { return List.of("ann", "bob"); }
                }
                @Workflow class Script {
                    final WorkflowContext flow;
                    final Mail mail;
                    Script(WorkflowContext flow, Mail mail) { this.flow = flow; this.mail = mail; }
                    @Run public String run(String input) {
                        Task<List<String>> readers = flow.async(() -> mail.readers());
                        readers.join().remove("bob");
                        return readers.join().toString();
                    }
                }"""));
        lab.start("Script", "w", "\"\"");

        assertThat(beans.result("w")).isEqualTo("[ann]");
    }
}
