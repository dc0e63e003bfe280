package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.InvalidWorkflowException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workflows, activities, signals and updates are renamed while histories have their names. */
class FormerNameTests {

    private static final String ORIGINAL = """
            @Activities(/*desk*/) interface Desk { String quote(); @Activity(/*pack*/) Mono<String> pack(); }
            record DeskBean(List<String> effects, Mono<?> minute) implements Desk {
                public String quote() { effects.add("quoted"); return "500"; }
                public Mono<String> pack() { return minute.then(Mono.fromCallable(() -> { effects.add("packed"); return "box"; })); }
            }
            @Workflow(value = "Label" /*label*/) interface Child { @Run String run(); }
            @Workflow(value = "Label" /*label*/) class ChildImpl implements Child { public String run() { return "label"; } }
            @Workflow(value = "Purchase" /*purchase*/) interface Api {
                @Run String run();
                @Signal(/*approve*/) void approve();
                @Update(/*bid*/) int bid();
                @Query int count();
            }
            @Workflow(value = "Purchase" /*purchase*/) class Impl implements Api {
                final WorkflowContext flow; final Desk desk; int count;
                Impl(WorkflowContext flow, Desk desk) { this.flow = flow; this.desk = desk; }
                public void approve() { count++; }
                public int bid() { return ++count; }
                public int count() { return count; }
                public String run() {
                    String all = desk.quote() + flow.child(Child.class).run() + desk.pack().block();
                    flow.await(() -> count == 3);
                    return all;
                }
            }
            """;

    private static final String RENAMED = ORIGINAL.replace("/*desk*/", "value = \"Office\", formerNames = \"Desk\"")
            .replace("/*pack*/", "value = \"wrap\", formerNames = \"Desk.pack\"")
            .replace("\"Label\" /*label*/", "\"Sticker\", formerNames = \"Label\"")
            .replace("\"Purchase\" /*purchase*/", "\"Sale\", formerNames = \"Purchase\"")
            .replace("/*approve*/", "value = \"accept\", formerNames = \"approve\"")
            .replace("/*bid*/", "value = \"offer\", formerNames = \"bid\"");

    private final BeanLab beans = new BeanLab(1, 2, false);

    @AfterEach
    void close() {
        beans.close();
    }

    @Test
    void anOpenWorkflowGoesOnUnderAllItsFormerNames() {
        beans.deploy(CompiledCode.of(ORIGINAL));
        beans.send(beans.calls(0, "Api").start("w"));
        beans.send(beans.calls(0, "Api").signal("w", "approve"));
        beans.send(beans.calls(0, "Api").update("w", "bid"));
        beans.lab.pass(Duration.ofSeconds(10));

        beans.deploy(CompiledCode.of(RENAMED));
        beans.send(beans.calls(0, "Api").signal("w", "approve"));

        assertThat(beans.result("w")).isEqualTo("500labelbox");
        assertThat(beans.calls).containsOnlyOnce("quoted").contains("packed");
        assertThat(beans.query(beans.calls(0, "Api").query("w", "count"))).isEqualTo(3);
    }

    @Test
    void anInstanceWithTheFormerNamesReachesARunWithTheNewOnes() {
        beans.deploy(CompiledCode.of(ORIGINAL));
        beans.deployOn(0, CompiledCode.of(RENAMED));
        String id = beans.idOn(0, "w");
        beans.send(beans.calls(0, "Api").start(id));
        beans.send(beans.calls(1, "Api").signal(id, "approve"));
        beans.send(beans.calls(1, "Api").signal(id, "approve"));
        assertThat(beans.send(beans.calls(1, "Api").update(id, "bid"))).isEqualTo(3);

        beans.deployOn(1, CompiledCode.of(RENAMED));
        assertThat(beans.result(id)).isEqualTo("500labelbox");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /*pack*/     | formerNames = "Desk.quote"     | its activity 'Desk.quote' has the name of one
            /*label*/    | , formerNames = "Purchase"     | its name 'Purchase' also belongs to the workflow
            /*approve*/  | formerNames = "BID"            | one that no other signal or update has
            /*approve*/  | formerNames = "inlay.cancel"   | has the name 'inlay.cancel'
            """)
    void aFormerNameThatIsInUseStopsTheStart(String place, String attribute, String problem) {
        CompiledCode code = CompiledCode.of(ORIGINAL.replace(place, attribute));

        assertThatThrownBy(() -> beans.deploy(code))
                .isInstanceOf(InvalidWorkflowException.class)
                .hasMessageContaining(problem);
    }
}
