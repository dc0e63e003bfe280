package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.core.Lineages;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A retry, a purge, a cancellation and the retention reach the descendants of a workflow, and no other workflow. */
class WorkflowTreeTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    private void replace(String id, String input) {
        beans.send(beans.client()
                .start(Script.class, StartOptions.withId(id).replaceEnded(), script -> script.run(input)));
    }

    private static String child(Scripted run, String id, String input) {
        return run.flow.child(Script.class, id).run(input);
    }

    @Test
    void aPurgeLeavesTheChildrenOfAnEarlierWorkflowWithItsIdAndOfTheSourceOfARerun() {
        beans.deploy(run -> run.input.equals("leaf") ? "" : child(run, run.input, "leaf") + run.shop.echo("end"));
        beans.start("w", "first");
        lab.end("w");
        replace("w", "second");
        lab.end("w");
        lab.result(lab.client()
                .rerun(RerunWorkflowFromEventRequest.newBuilder()
                        .setSourceInstanceID("w")
                        .setNewInstanceID("copy")
                        .setEventID(1)
                        .build()));
        lab.end("copy");

        beans.send(beans.client().purge("copy"));
        assertThat(beans.info("second")).isNotNull();
        beans.send(beans.client().purge("w"));

        assertThat(beans.info("second")).isNull();
        assertThat(beans.info("first")).isNotNull();
    }

    @Test
    void theChildrenOfALongLoopTakeConstantSpaceAndAreAllPurged() {
        beans.deploy(run -> {
            if (run.input.isEmpty() || run.input.equals("100")) {
                return "";
            }
            child(run, "", "");
            return run.flow.continueAsNew("" + (Integer.parseInt(run.input) + 1));
        });
        beans.start("w", "0");
        lab.end("w");

        assertThat(lab.result(lab.client().read("w"))
                        .run()
                        .start()
                        .getInlayLineage()
                        .getSerializedSize())
                .isLessThan(100);
        assertThat(lab.result(lab.client().purge("w", true, false))).isEqualTo(101);
    }

    @Test
    void theListOfChosenIdsHasALimitAndKeepsTheLatest() {
        beans.deploy(run -> {
            if (run.input.isEmpty() || run.input.equals("200")) {
                return "";
            }
            child(run, run.input + "x".repeat(240), "");
            return run.flow.continueAsNew("" + (Integer.parseInt(run.input) + 1));
        });
        beans.start("w", "0");
        lab.end("w");
        long forgotten = lab.result(lab.client().read("w"))
                .run()
                .start()
                .getInlayLineage()
                .getForgottenChildren();

        assertThat(lab.result(lab.client().purge("w", true, false)))
                .isBetween(120, 140)
                .isEqualTo(201 - (int) forgotten);
        assertThat(beans.info("199" + "x".repeat(240))).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"CANCELED", "TERMINATED"})
    void aChildThatAnEarlierRunHasLeftRunningIsStoppedButNotItsSuccessor(WorkflowStatus end) {
        beans.deploy(run -> {
            if (!run.input.equals("first")) {
                return run.next();
            }
            run.flow.any(List.of(
                    run.flow.async(() -> child(run, "open", "")),
                    run.flow.async(() -> child(run, "reused", "")),
                    run.flow.timer(MINUTE)));
            return run.flow.continueAsNew("second");
        });
        beans.start("w", "first");
        lab.pass(MINUTE.multipliedBy(2));
        beans.signal("reused", "");
        replace("reused", "");

        beans.send(
                end == WorkflowStatus.CANCELED
                        ? beans.client().cancel("w")
                        : beans.client().terminate("w"));
        lab.pass(MINUTE);

        assertThat(beans.info("open").status()).isEqualTo(end);
        assertThat(beans.info("reused").status()).isEqualTo(WorkflowStatus.RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compensated", "purged", "cancelled"})
    void aChildThatWouldStartOverNeedsConsentAndKeepsItsChosenGrandchild(String kind) {
        beans.failing.add("invoice");
        beans.deploy(run -> switch (run.input) {
            case "" -> {
                Task<String> payment = run.flow.async(() -> child(run, "", "middle"));
                yield kind.equals("cancelled")
                        ? run.flow.async(() -> run.shop.echo("invoice")).join() + payment.join()
                        : payment.join();
            }
            case "middle" -> child(run, "payment", "payment");
            case "payment" -> {
                if (kind.equals("compensated")) {
                    run.flow.onFailure(() -> run.shop.echo("refund"));
                }
                yield child(run, "label", "charge")
                        + run.shop.insist(kind.equals("cancelled") ? "invoice" : "wait")
                        + run.shop.echo("invoice");
            }
            default -> run.shop.echo(run.input);
        });
        beans.start("w", "");
        lab.end("w");
        if (kind.equals("purged")) {
            lab.result(lab.client().purge("payment", false, false));
        }
        beans.failing.clear();

        assertThatThrownBy(() -> beans.send(beans.client().retry("w"))).hasMessageContaining("would start over");
        beans.send(beans.client().retry("w", true));

        assertThat(beans.result("w")).endsWith("invoice");
        assertThat(beans.calls).filteredOn("charge"::equals).hasSize(2);
        beans.send(beans.client().purge("w"));
        assertThat(List.of("w:0000", "w:2:0000", "payment", "label")).allMatch(id -> beans.info(id) == null);
    }

    @Test
    void aRunThatDaprsApiHasStartedListsItsChildrenButNotARefusedOne() {
        beans.deploy(run -> {
            if (!run.input.equals("first")) {
                return "";
            }
            child(run, "own", "");
            try {
                return child(run, "foreign", "");
            } catch (ChildWorkflowFailure refused) {
                return run.flow.continueAsNew("second");
            }
        });
        beans.start("foreign", "");
        lab.start("Script", "w", "\"first\"");
        lab.end("w");

        assertThat(Lineages.formerChildren(lab.result(lab.client().read("w")).run()))
                .containsExactly(new Lineages.Child("", "own"));
        assertThat(lab.result(lab.client().purge("w", true, false))).isEqualTo(2);
    }

    @Test
    void theRetentionOfAWorkflowDoesNotPurgeItsSuccessor() {
        lab.settings = new WorkflowSettings(false, 0, 0, Map.of("completed", Duration.ofHours(1)));
        beans.failing.add("fails");
        beans.deploy(run -> run.shop.echo(run.input));
        beans.start("w", "completes");
        lab.end("w");
        replace("w", "fails");
        lab.pass(Duration.ofHours(2));

        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
    }
}
