package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A failed workflow runs again under its id. */
class WorkflowRetryTests {

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    private void start(Function<BeanLab.Scripted, String> code) {
        beans.failing.add("ship");
        beans.deploy(code);
        beans.start("w", "");
    }

    private void awaitFailure() {
        lab.end("w");
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
    }

    private void repairAndRetry() {
        awaitFailure();
        beans.failing.clear();
        beans.calls.clear();
        lab.result(beans.client().retry("w", true));
        lab.pass(Duration.ofSeconds(1));
    }

    /** From which the idempotency keys follow. */
    private List<String> callIds() {
        return lab.result(lab.client().history("w")).stream()
                .filter(HistoryEvent::hasTaskScheduled)
                .map(task -> task.getTaskScheduled().getTaskExecutionId())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryRepeatsOnlyTheFailedStepAndKeepsItsKeyUuidsAndSignals(boolean writesDaprReminders) {
        lab.settings = Lab.settings(writesDaprReminders);
        start(run -> {
            String payment = run.flow.uuid().toString();
            run.shop.echo(payment);
            return run.shop.echo("ship") + payment + run.next() + run.next();
        });
        beans.signal("w", " before");
        awaitFailure();
        String payment = beans.calls.get(0);
        lab.result(beans.client().retry("w"));
        awaitFailure();
        List<String> failed = callIds();

        repairAndRetry();
        lab.killAll();
        beans.signal("w", " after");

        assertThat(beans.result("w")).isEqualTo("ship" + payment + " before after");
        assertThat(beans.calls).containsExactly("ship");
        assertThat(callIds()).hasSize(2).isEqualTo(failed);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void aRetryOfAFanOutRepeatsAllFailedCallsAndNoOther(int failures) {
        beans.failing.add("late");
        start(run -> {
            List<Task<String>> tasks = new ArrayList<>();
            tasks.add(run.flow.async(() -> run.shop.echo("pay")));
            tasks.add(run.flow.async(() -> run.shop.insist("late")));
            for (int i = 0; i < failures; i++) {
                tasks.add(run.flow.async(() -> run.shop.echo("ship")));
            }
            return run.flow.all(tasks).size() + run.next();
        });
        lab.pass(Duration.ofSeconds(20));
        beans.failing.remove("late");
        awaitFailure();
        lab.result(beans.client().retry("w"));

        repairAndRetry();
        lab.pass(Duration.ofMinutes(2));
        beans.signal("w", " calls");

        assertThat(beans.result("w")).isEqualTo((failures + 2) + " calls");
        assertThat(beans.calls).hasSize(failures).containsOnly("ship");
    }

    @Test
    void aCompensatedWorkflowStartsOverWithNewKeysAndItsAcceptedMessages() {
        start(run -> {
            run.shop.echo("reserve");
            run.flow.onFailure(() -> run.shop.echo("release"));
            return run.next() + run.next() + run.shop.echo("ship");
        });
        beans.signal("w", "signal ");
        assertThatThrownBy(() -> beans.update("w", "1", "")).hasMessageContaining("is empty");
        beans.update("w", "2", "update ");
        awaitFailure();
        List<String> failed = callIds();
        assertThatThrownBy(() -> lab.result(beans.client().retry("w"))).hasMessageContaining("would start over");

        repairAndRetry();

        assertThat(beans.result("w")).isEqualTo("signal update ship");
        assertThat(beans.calls).containsExactly("reserve", "ship");
        assertThat(callIds()).doesNotContainAnyElementsOf(failed);
        assertThat(lab.result(lab.client().history("w")))
                .filteredOn(HistoryEvent::hasEventRaised)
                .hasSize(2);
    }

    @Test
    void aFanOutWhoseAttemptsHaveOverwrittenEachOtherResumes() {
        List<String> parcels = IntStream.range(0, 4)
                .mapToObj(number -> number + "x".repeat(40_000))
                .toList();
        beans.failing.addAll(parcels);
        start(run -> {
            run.shop.echo("charge");
            return "shipped "
                    + run.flow
                            .all(parcels.stream()
                                    .map(parcel -> run.flow.async(() -> run.shop.echo(parcel)))
                                    .toList())
                            .size();
        });
        awaitFailure();
        assertThat(lab.result(lab.client().history("w")).stream().anyMatch(HistoryEvent::hasInlayRetry))
                .isTrue();

        repairAndRetry();
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("shipped 4");
        assertThat(beans.calls).map(call -> call.charAt(0)).containsExactlyInAnyOrder('0', '1', '2', '3');
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTimeoutOfAWorkflowBeginsAgain(boolean compensates) {
        beans.deploy(run -> {
            if (compensates) {
                run.flow.onFailure(() -> run.shop.echo("refund"));
            }
            return run.shop.echo("charge") + run.next();
        });
        lab.result(beans.client()
                .start(
                        Script.class,
                        StartOptions.withId("w").timeout(Duration.ofMinutes(5)),
                        script -> script.run("")));

        repairAndRetry();
        lab.pass(Duration.ofMinutes(4));

        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.RUNNING);
        assertThat(beans.calls).isEqualTo(compensates ? List.of("charge") : List.of());
        awaitFailure();
    }

    @Test
    void aStepThatAFinallyBlockHasUndoneIsNotSkipped() {
        start(run -> {
            run.shop.echo("lock");
            try {
                return run.shop.echo("ship");
            } finally {
                run.shop.echo("unlock");
            }
        });

        repairAndRetry();

        assertThat(beans.calls).containsExactly("lock", "ship", "unlock");
    }

    @Test
    void aResultAndASignalThatCameAfterTheFailureAreKept() {
        start(run -> {
            var slow = run.flow.async(() -> run.shop.stubborn("pack").join());
            return run.shop.echo("ship") + slow.join() + run.next();
        });
        lab.pass(Duration.ofSeconds(30));
        beans.signal("w", "late");

        repairAndRetry();

        assertThat(beans.result("w")).isEqualTo("shippacklate");
        assertThat(beans.calls).containsExactly("ship");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChildWithAChosenIdRunsAgain(boolean compensates) {
        start(run -> {
            if (!run.input.isEmpty()) {
                return run.shop.echo(run.input);
            } else if (compensates) {
                run.flow.onFailure(() -> run.shop.echo("release"));
            }
            return run.flow.child(Script.class, "parcel").run("ship");
        });

        repairAndRetry();

        assertThat(beans.result("w")).isEqualTo("ship");
    }

    @Test
    void aFailedChildContinuesUnderItsIdAndCannotBeRetriedAlone() {
        start(run -> run.input.isEmpty()
                ? run.flow.child(Script.class).run("ship")
                : run.shop.echo("") + run.shop.echo(run.input) + run.next());
        awaitFailure();

        assertThatThrownBy(() -> lab.result(beans.client().retry("w:0000"))).hasMessageContaining("retry its parent");
        repairAndRetry();
        beans.signal("w:0000", "ped");

        assertThat(beans.result("w")).isEqualTo("shipped");
        assertThat(beans.calls).containsExactly("ship");
    }

    @Test
    void theRetentionOfTheFailedRunDoesNotPurgeItsRetry() {
        lab.settings = new WorkflowSettings(false, 0, 0, Map.of("failed", Duration.ofHours(1)));
        start(run -> run.shop.echo("ship"));
        repairAndRetry();

        lab.pass(Duration.ofHours(2));

        assertThat(beans.result("w")).isEqualTo("ship");
    }

    @Test
    void aRetryIsPurgedAfterItsOwnRetention() {
        lab.settings = Lab.settings(false).withDefaultRetention(Duration.ofHours(1));
        start(run -> run.shop.echo("ship") + run.next());
        repairAndRetry();
        lab.pass(Duration.ofHours(2));
        beans.signal("w", "ped");
        assertThat(beans.result("w")).isEqualTo("shipped");

        lab.pass(Duration.ofHours(2));

        assertThat(beans.info("w")).isNull();
    }

    @Test
    void twoRetriesAtOnceRunOnceAndOnlyAFailedWorkflowIsRetried() {
        start(run -> run.shop.echo("ship"));
        assertThatThrownBy(() -> lab.result(beans.client().retry("w"))).hasMessageContaining("is RUNNING");
        assertThatThrownBy(() -> lab.result(beans.client().retry("x"))).hasMessageContaining("does not exist");
        awaitFailure();
        beans.calls.clear();

        lab.result(Mono.when(beans.client().retry("w"), beans.client().retry("w")));

        awaitFailure();
        assertThat(beans.calls).as("the attempts of one retry").containsExactly("ship", "ship", "ship");
    }

    @Workflow(value = "Script", queue = "one")
    static class Queued extends BeanLab.Scripted {
        Queued(WorkflowContext flow, BeanLab.Shop shop, BeanLab.ChangedShop changed) {
            super(flow, shop, changed);
        }
    }

    @Test
    void leavingAQueueIsNoCompensation() {
        beans.queues = Map.of("one", new QueueSettings(1, 0, Duration.ZERO));
        beans.deployClasses(Queued.class);
        beans.failing.add("ship");
        beans.deploy(run -> run.input.isEmpty() ? run.shop.echo("charge") + run.shop.echo("ship") : run.next());
        beans.start("ahead", "waits");
        beans.start("w", "");
        beans.signal("ahead", "go");

        repairAndRetry();

        assertThat(beans.result("w")).isEqualTo("chargeship");
        assertThat(beans.calls).containsExactly("ship");
    }
}
