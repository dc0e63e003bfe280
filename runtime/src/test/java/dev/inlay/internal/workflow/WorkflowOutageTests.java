package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries take constant space, and a full history does not prevent a cancellation. */
class WorkflowOutageTests {

    /** One failed attempt with this input makes all further retries of its run overwrite each other. */
    private static final String LARGE = "x".repeat(70_000);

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

    private List<HistoryEvent> history() {
        return lab.result(lab.client().history("w"));
    }

    @Test
    @Tag("slow")
    void aThousandParallelActivitiesOutlastAnOutage() {
        String mail = "m".repeat(1_000);
        beans.deploy(run -> ""
                + run.flow
                        .all(IntStream.range(0, 1_000)
                                .mapToObj(each -> run.flow.async(() -> run.shop.insist(mail)))
                                .toList())
                        .size());
        beans.failing.add(mail);
        beans.start("w", "");
        lab.pass(Duration.ofSeconds(5));
        int length = history().size();

        lab.pass(Duration.ofSeconds(15));
        assertThat(history()).hasSize(length);
        assertThat(beans.calls).hasSizeGreaterThan(4_000);
        assertThat(beans.replays).hasValue(1);
        lab.killAll();
        beans.failing.clear();

        assertThat(beans.result("w")).isEqualTo("1000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"activity", "remote", "compensation"})
    void theHistoryDoesNotGrowWhileTheWorkflowIsShownAsStalled(String kind) {
        beans.deploy(run -> {
            if (kind.equals("compensation")) {
                run.flow.onFailure(() -> run.shop.echo(LARGE));
                run.flow.compensate();
                return LARGE;
            }
            return kind.equals("remote") ? run.changed.insist(LARGE) : run.shop.insist(LARGE);
        });
        beans.failing.add(LARGE);
        beans.start("w", "");
        lab.pass(Duration.ofMinutes(10));
        int length = history().size();
        int attempts = beans.calls.size();

        lab.pass(Duration.ofMinutes(30));
        assertThat(history()).hasSize(length);
        assertThat(beans.calls).hasSizeGreaterThan(attempts + (kind.equals("compensation") ? 0 : 25));
        assertThat(beans.info("w").stuckReason()).contains("has failed " + beans.calls.size() + " times");
        beans.failing.clear();
        lab.pass(Duration.ofHours(1));

        assertThat(beans.result("w")).isEqualTo(LARGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stepsBetweenOverwrittenRetriesSurviveCrashesAndSuspensions(boolean writesDaprReminders) {
        for (long seed = 1; seed <= 8; seed++) {
            use(seed, writesDaprReminders);
            lab.store.maxTransactionSize = seed % 2 == 0 ? 12 : Integer.MAX_VALUE;
            beans.failing.addAll(List.of(LARGE, "a", "limited"));
            beans.deploy(run -> {
                run.flow.async(() -> run.shop.insist(LARGE));
                List<Task<String>> others = IntStream.range(0, 3)
                        .mapToObj(each -> run.flow.async(() -> run.shop.insist("a") + each))
                        .toList();
                StringBuilder seen = new StringBuilder();
                for (int i = 0; i < 4; i++) {
                    String id = run.flow.uuid().toString();
                    run.flow.sleep(Duration.ofSeconds(9));
                    seen.append(run.shop.echo(id).equals(id));
                    try {
                        run.shop.echo("limited");
                    } catch (ActivityFailure expected) {
                        seen.append(',');
                    }
                }
                return seen + String.join("", run.flow.all(others));
            });
            beans.start("w", "");
            lab.pass(Duration.ofSeconds(4));
            lab.result(beans.client().suspend("w"));
            lab.pass(Duration.ofSeconds(seed));
            lab.result(beans.client().resume("w"));
            lab.store.aroundWrite = writer -> {
                int number = lab.instances.stream()
                        .map(each -> each.network)
                        .toList()
                        .indexOf(writer);
                if (number >= 0 && lab.random.nextInt(25) == 0) {
                    lab.kill(number);
                }
            };
            lab.pass(Duration.ofMinutes(3));
            lab.store.aroundWrite = writer -> {};
            beans.failing.removeAll(List.of(LARGE, "a"));

            assertThat(beans.result("w")).as("seed %d", seed).isEqualTo("true,true,true,true,a0a1a2");
        }
    }

    @Test
    void overwrittenAttemptsAreCountedAcrossRestartsAndComparedInAReplay() {
        beans.deploy(run -> run.flow
                .withOptions(
                        run.shop,
                        ActivityOptions.defaults().attempts(4).backoff(Duration.ofMinutes(5), Duration.ofMinutes(5)))
                .echo(LARGE));
        beans.failing.add(LARGE);
        beans.start("w", "");
        lab.pass(Duration.ofMinutes(6));
        assertThat(beans.calls).hasSize(2);

        beans.deploy(run -> run.shop.other(LARGE));
        lab.pass(Duration.ofMinutes(5));
        beans.assertStalled("w", "is the activity 'Shop.echo' in the history");
        beans.deploy(run -> run.flow
                .withOptions(run.shop, ActivityOptions.defaults().attempts(4))
                .echo(LARGE));

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowFailure.class);
        assertThat(beans.calls).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancellationEndsOverwrittenRetries(boolean sharesStepWithTimer) {
        Function<BeanLab.Scripted, String> code = run -> {
            run.flow.onFailure(() -> run.flow.sleep(Duration.ofMinutes(2)));
            return run.shop.insist(LARGE);
        };
        beans.deploy(code);
        beans.failing.add(LARGE);
        beans.start("w", "");
        lab.pass(Duration.ofSeconds(20));
        int attempts = beans.calls.size();
        if (sharesStepWithTimer) {
            beans.deploy(run -> run.shop.other(""));
            beans.assertStalled("w", "Shop.echo-other");
        }
        beans.cancel("w");
        beans.deploy(code);

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(beans.calls).hasSize(attempts);
    }

    @Test
    void aRerunFromAnOverwrittenAttemptHasAllAttemptsAndItsWholeTimeout() {
        beans.deploy(run -> ""
                + run.flow
                        .all(IntStream.range(0, 3)
                                .mapToObj(each -> run.flow.async(() -> {
                                    run.flow.uuid();
                                    return run.shop.echo(LARGE);
                                }))
                                .toList())
                        .size());
        beans.failing.add(LARGE);
        lab.result(beans.client()
                .start(
                        Script.class,
                        StartOptions.withId("w").timeout(Duration.ofMinutes(5)),
                        script -> script.run("")));
        lab.pass(Duration.ofMinutes(10));
        int first = history().stream()
                .filter(HistoryEvent::hasInlayRetry)
                .findFirst()
                .orElseThrow()
                .getEventId();

        lab.result(lab.client()
                .rerun(RerunWorkflowFromEventRequest.newBuilder()
                        .setSourceInstanceID("w")
                        .setNewInstanceID("again")
                        .setEventID(first)
                        .build()));
        lab.pass(Duration.ofMillis(500));
        beans.failing.clear();

        assertThat(beans.result("again")).isEqualTo("3");
    }

    @Test
    void anActivityChoosesItsRetryDelay() {
        beans.deploy(run -> run.shop.echo("throttled"));
        beans.failing.add("throttled");
        beans.start("w", "");

        lab.pass(Duration.ofSeconds(599));
        assertThat(beans.calls).hasSize(1);
        lab.pass(Duration.ofSeconds(3));
        assertThat(beans.calls).hasSize(2);
    }

    @Test
    void aWorkflowAtTheLimitOfItsHistoryIsCancelledAndCompensated() {
        beans.deploy(run -> {
            run.flow.onFailure(() -> run.shop.echo("undo"));
            while (true) {
                run.shop.echo(LARGE);
            }
        });
        beans.start("w", "");
        beans.assertStalled("w", "the history exceeds");
        beans.calls.clear();
        beans.cancel("w");

        assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
        assertThat(beans.calls).containsExactly("undo");
    }

    @Test
    void aLoopThatFollowsTheHintNeverFillsItsHistory() {
        beans.deploy(run -> {
            for (int page = Integer.parseInt(run.input); page < 40; page++) {
                if (run.flow.shouldContinueAsNew()) {
                    run.flow.sleep(Duration.ofMinutes(2));
                    return run.flow.continueAsNew("" + page);
                }
                run.shop.echo(LARGE);
            }
            return run.input;
        });
        beans.start("w", "0");

        assertThat(Integer.parseInt(beans.result("w"))).isBetween(28, 34);
        assertThat(beans.calls).hasSize(40);
    }
}
