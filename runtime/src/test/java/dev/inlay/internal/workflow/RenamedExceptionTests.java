package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A history has only the names of exceptions, whose classes change while it is open. */
class RenamedExceptionTests {

    private static final String ORIGINAL = """
            class Refusal extends IllegalStateException {}
            class Fraud extends Refusal {}
            class SoldOut extends RuntimeException {}
            @Activities interface Desk { @Activity(noRetryFor = Fraud.class) void screen(); }
            record DeskBean(List<String> effects, Mono<?> minute) implements Desk {
                public void screen() { effects.add("screened"); throw new Fraud(); }
            }
            @Workflow("Screening") interface Screening { @Run void run(); }
            @Workflow("Screening") class ScreeningImpl implements Screening {
                final Desk desk;
                ScreeningImpl(Desk desk) { this.desk = desk; }
                public void run() { desk.screen(); }
            }
            @Workflow("Purchase") interface Purchase { @Run String run(String way); @Signal void approve(); }
            @Workflow("Purchase") class PurchaseImpl implements Purchase {
                final WorkflowContext flow; final Desk desk; boolean approved;
                PurchaseImpl(WorkflowContext flow, Desk desk) { this.flow = flow; this.desk = desk; }
                public void approve() { approved = true; }
                public String run(String way) {
                    try {
                        if (way.contains("child")) flow.child(Screening.class).run(); else desk.screen();
                        return "passed";
                    } catch (WorkflowFailure e) {
                        if (way.contains("late")) flow.await(() -> approved);
                        String decision = way.contains("general") ? e.is(Refusal.class) + " " + e.is(IllegalStateException.class)
                                + " " + e.is(ArithmeticException.class) : e.is(SoldOut.class) + " " + e.is(Fraud.class);
                        flow.await(() -> approved);
                        return decision;
                    }
                }
            }
            """;

    private static final String RENAMED = ORIGINAL.replace("Fraud", "Abuse").replace("SoldOut", "NoStock");
    private static final String CURED = RENAMED + "class Fraud extends Abuse {}";

    private final BeanLab beans = new BeanLab(1, 2, false);

    @AfterEach
    void close() {
        beans.close();
    }

    private void start(String source, String way) {
        beans.deploy(CompiledCode.of(source));
        beans.send(beans.calls(0, "Purchase").start("w", "'" + way + "'"));
        beans.lab.pass(Duration.ofMinutes(1));
    }

    private void approveOn(String source) {
        beans.deploy(CompiledCode.of(source));
        beans.send(beans.calls(0, "Purchase").signal("w", "approve"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"activity", "child"})
    void aReplayRepeatsTheAnswersAfterARenameAndDoesNotRetryTheActivity(String way) {
        start(ORIGINAL, way);
        approveOn(RENAMED);

        assertThat(beans.result("w")).isEqualTo("false true");
        assertThat(beans.calls).containsExactly("screened");
    }

    @Test
    void aReplayRepeatsTheAnswersAfterARollback() {
        start(RENAMED, "activity");
        approveOn(ORIGINAL);

        assertThat(beans.result("w")).isEqualTo("false true");
    }

    @Test
    void aReplayRepeatsTheAnswersAfterAChangeOfTheSuperclass() {
        start(ORIGINAL, "general");
        approveOn(ORIGINAL.replace("Fraud extends Refusal", "Fraud extends ArithmeticException"));

        assertThat(beans.result("w")).isEqualTo("true true false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"late general", "late general child"})
    void theSuperclassesOfARenamedExceptionStillMatch(String way) {
        start(ORIGINAL, way);
        approveOn(RENAMED);

        assertThat(beans.result("w")).isEqualTo("true true false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"late", "late child"})
    void aFirstTestAfterTheRenameStallsUntilAClassHasTheFormerName(String way) {
        start(ORIGINAL, way);
        approveOn(RENAMED);
        beans.assertStalled("w", "a failure of the class Fraud", "let it extend the renamed class");

        beans.deploy(CompiledCode.of(CURED));
        assertThat(beans.result("w")).isEqualTo("false true");
    }

    @Test
    void aRenameBesideARemovedTestStallsInsteadOfTakingTheWrongAnswer() {
        start(ORIGINAL, "activity");
        String shortened = RENAMED.replace("e.is(NoStock.class)", "false");
        approveOn(shortened);
        beans.assertStalled("w", "a failure of the class Fraud");

        beans.deploy(CompiledCode.of(shortened + "class Fraud extends Abuse {}"));
        assertThat(beans.result("w")).isEqualTo("false true");
    }
}
