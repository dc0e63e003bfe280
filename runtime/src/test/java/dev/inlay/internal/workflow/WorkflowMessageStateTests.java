package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** In each state of a run, a message is acted on, or its sender is refused. */
class WorkflowMessageStateTests {

    private static final Duration HOUR = Duration.ofHours(1);

    enum State {
        SCHEDULED,
        PENDING,
        WAITING,
        IN_ACTIVITY,
        SUSPENDED,
        STALLED,
        CONTINUING,
        RETURNED,
        FAILING,
        COMPENSATING,
        CANCELLED_WHILE_SCHEDULED,
        CANCELLED_IN_ACTIVITY,
        CANCELLED_WHILE_SUSPENDED,
        CANCELLED_WHILE_STALLED,
        TIMED_OUT_IN_ACTIVITY,
        ENDED
    }

    private BeanLab beans;
    private volatile boolean isBroken;

    @AfterEach
    void close() {
        beans.close();
    }

    static List<Object[]> cases() {
        List<Object[]> all = new ArrayList<>();
        for (State state : State.values()) {
            for (boolean isUpdate : List.of(false, true)) {
                all.add(new Object[] {state, isUpdate, false});
                all.add(new Object[] {state, isUpdate, true});
            }
        }
        return all;
    }

    private String code(Scripted run, State state) {
        run.onSignal = run.shop::echo;
        run.onUpdate = run.shop::echo;
        if (run.input.equals("ahead")) {
            run.flow.sleep(Duration.ofSeconds(20));
            return "";
        } else if (isBroken) {
            throw new IllegalStateException("a bug");
        }
        switch (run.input.equals("next") ? State.WAITING : state) {
            case IN_ACTIVITY, CANCELLED_IN_ACTIVITY, TIMED_OUT_IN_ACTIVITY ->
                run.shop.stubborn("work").join();
            case CONTINUING, RETURNED, FAILING -> {
                run.flow.async(() -> run.shop.stubborn("mail").join());
                run.flow.sleep(Duration.ofSeconds(1));
                if (state == State.FAILING) {
                    throw new WorkflowFailure("declined");
                }
                return state == State.RETURNED ? "" : run.flow.continueAsNew("next");
            }
            case COMPENSATING -> {
                run.flow.onFailure(() -> run.shop.slow("undo").block());
                throw new WorkflowFailure("declined");
            }
            case ENDED -> {
                return "";
            }
            default -> {}
        }
        run.flow.sleep(Duration.ofMinutes(10));
        return "";
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aMessageWithAStepIsBookedOrRefused(State state, boolean isUpdate, boolean writesDaprReminders) {
        beans = new BeanLab(1, 2, writesDaprReminders);
        Lab lab = beans.lab;
        isBroken = state.name().endsWith("STALLED");
        if (state == State.PENDING) {
            beans.queues = Map.of("orders", QueueSettings.of(1, null, null));
            beans.deployClasses(QueueScenarios.Queued.class);
        }
        beans.deploy(run -> code(run, state));
        beans.start("ahead", "ahead");
        StartOptions options =
                StartOptions.withId("w").timeout(state == State.TIMED_OUT_IN_ACTIVITY ? Duration.ofSeconds(2) : HOUR);
        beans.send(beans.client()
                .start(
                        Script.class,
                        state.name().endsWith("SCHEDULED")
                                ? options.startAt(lab.time.now().plusSeconds(20))
                                : options,
                        script -> script.run("")));
        lab.pass(Duration.ofSeconds(5));
        if (state.name().endsWith("SUSPENDED")) {
            beans.send(beans.client().suspend("w"));
        }
        if (state.name().startsWith("CANCELLED")) {
            beans.cancel("w");
        }

        Mono<?> call = isUpdate
                ? beans.client().update(Script.class, "w", script -> script.addChecked("pay"))
                : beans.client().signal(Script.class, "w", script -> script.add("pay"));
        List<Throwable> refusals = new ArrayList<>();
        call.subscribe(null, refusals::add);
        lab.pass(Duration.ofSeconds(5));
        if (state.name().endsWith("SUSPENDED")) {
            beans.send(beans.client().resume("w"));
        }
        isBroken = false;
        lab.pass(HOUR.multipliedBy(2));

        assertThat(lab.status("w")).matches(Workflows::hasEnded);
        boolean isStopping =
                state.name().contains("CANCELLED") || state == State.TIMED_OUT_IN_ACTIVITY || state == State.ENDED;
        // With Dapr's reminders, a signal is acknowledged before the code has seen it.
        boolean isAcknowledged =
                writesDaprReminders && !isUpdate && state.name().endsWith("_IN_ACTIVITY");
        assertThat(beans.calls.contains("pay"))
                .as("booked, after %s", refusals)
                .isEqualTo(!isStopping || isAcknowledged);
        if (!beans.calls.contains("pay")) {
            assertThat(refusals).hasSize(1);
        } else if (!isUpdate) {
            assertThat(refusals).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "condition", "two steps"})
    void aMessageThatOnlySetsAFieldAfterTheReturnNeedsCodeThatAwaitsIt(String task) {
        beans = new BeanLab(1, 2, false);
        beans.deploy(run -> {
            switch (task) {
                case "mail" -> run.flow.async(() -> run.shop.slow("mail").block());
                case "condition" -> run.flow.async(() -> run.shop.echo(run.next() + run.next()));
                default -> run.flow.async(() -> run.shop.slow("mail").block() + run.shop.echo("log"));
            }
            return "";
        });
        beans.start("w", "");

        if (task.equals("condition")) {
            beans.signal("w", "tea ");
            beans.update("w", "1", "cup");
            beans.result("w");
            assertThat(beans.calls).containsExactly("tea cup");
            return;
        }
        assertThatThrownBy(() -> beans.signal("w", "tea")).hasMessageContaining("is about to end");
        assertThatThrownBy(() -> beans.update("w", "1", "cup")).hasMessageContaining("has ended");
        beans.lab.killAll();
        beans.result("w");
        assertThat(beans.query(beans.client().query(Script.class, "w", Script::items)))
                .isEmpty();
    }

    @Test
    void aSignalThatWasAcceptedBehindTheOneThatFailsTheRunIsBooked() {
        beans = new BeanLab(1, 2, false);
        beans.deploy(run -> {
            run.onSignal = item -> run.items.add(item.equals("pay") ? run.shop.echo(item) : item);
            throw new WorkflowFailure(run.next());
        });
        beans.start("w", "");
        beans.send(beans.client().suspend("w"));
        beans.signal("w", "reject");
        beans.signal("w", "pay");
        beans.send(beans.client().resume("w"));

        assertThatThrownBy(() -> beans.result("w")).hasMessageContaining("reject");
        assertThat(beans.calls).containsExactly("pay");
        assertThat(beans.query(beans.client().query(Script.class, "w", Script::items)))
                .contains("pay");
    }

    @Test
    void inABurstBehindACancellationOnlyTheSignalsWithStepsAreRefused() {
        beans = new BeanLab(1, 2, false);
        beans.deploy(run -> {
            run.onSignal = item -> run.items.add(item.startsWith("pay") ? run.shop.echo(item) : "");
            return run.shop.stubborn("work").join() + run.shop.echo("ship");
        });
        beans.start("w", "");
        beans.cancel("w");
        List<String> accepted = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String item = (i % 3 == 0 ? "pay " : "note ") + i;
            beans.client()
                    .signal(Script.class, "w", script -> script.add(item))
                    .subscribe(null, refusal -> {}, () -> accepted.add(item));
        }
        beans.lab.pass(Duration.ofMinutes(2));

        assertThat(accepted).filteredOn(item -> item.startsWith("note")).hasSize(26);
        assertThat(beans.calls)
                .filteredOn(call -> call.startsWith("pay"))
                .containsExactlyInAnyOrderElementsOf(
                        accepted.stream().filter(item -> item.startsWith("pay")).toList());
        assertThat(beans.query(beans.client().query(Script.class, "w", Script::items)))
                .containsAll(accepted)
                .doesNotContain("pay 0");
    }
}
