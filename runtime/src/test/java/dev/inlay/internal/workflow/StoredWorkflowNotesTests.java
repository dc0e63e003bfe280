package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.core.Admission;
import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fields of a history that matter only in rare cases: a refused signal, a child that resumes, and forgotten children. */
class StoredWorkflowNotesTests {

    private static final Path FIXTURE = Path.of("../tests/formats/fixtures/after-29c4e4d7/workflow-notes.txt");

    private final BeanLab beans = new BeanLab(1, 1, false);
    private final Lab lab = beans.lab;

    private record Line(String key, StateValue value) {}

    /** The fixture has histories of this code, so its steps must never change. */
    static String script(Scripted run) {
        return switch (run.input) {
            case "return" -> {
                run.flow.async(() -> run.shop.slow("task"));
                yield "returned";
            }
            case "parent" -> run.flow.child(Script.class, "child").run("child");
            case "child" -> run.shop.echo("first") + ", " + run.shop.echo("bug");
            case "leaf", "140" -> "";
            default -> {
                int round = Integer.parseInt(run.input);
                run.flow.child(Script.class, childId(round)).run("leaf");
                yield run.flow.continueAsNew(Integer.toString(round + 1));
            }
        };
    }

    static String childId(int round) {
        return round + "x".repeat(240);
    }

    @BeforeEach
    void deploy() {
        lab.pass(Duration.ofMinutes(30));
        beans.deploy(StoredWorkflowNotesTests::script);
    }

    @AfterEach
    void close() {
        beans.close();
    }

    /** Without the workflow's code, which would refuse both signals. */
    @Test
    void theFingerprintRefusesTheSameSignalAgainAndNoOther() throws IOException {
        load("refused");
        HistoryEvent refused =
                HistoryEvent.parseFrom(lines("signal").get(0).value().bytes());
        HistoryEvent.Builder later = refused.toBuilder();
        later.getTimestampBuilder().setSeconds(refused.getTimestamp().getSeconds() + 1);
        StoredInstance returned = read("returned");
        Admission admission = new Admission(returned, Lab.MAX_BODY_SIZE);

        assertThat(returned.hasEnded()).isFalse();
        assertThatThrownBy(() -> admission.judge(Arrival.of(refused)))
                .satisfies(error -> assertThat(Refusal.of(error)).isEqualTo(Refusal.ENDED));
        assertThat(admission.judge(Arrival.of(later.build()))).isEqualTo(Admission.Verdict.ACCEPT);
    }

    @Test
    void theStartFromARetriedParentContinuesAChildAtItsFailedStep() throws IOException {
        assertThat(callsOfFailedChildAfter(startFromRetriedParent())).containsExactly("bug");
    }

    @Test
    void withoutField1012TheSameStartRepeatsAllSteps() throws IOException {
        HistoryEvent.Builder start = startFromRetriedParent().toBuilder();
        start.getExecutionStartedBuilder().clearInlayResumes();

        assertThat(callsOfFailedChildAfter(start.build())).containsExactly("first", "bug");
    }

    /** A child that continues keeps its first start, so the field is stored only by one that had nothing to continue. */
    private HistoryEvent startFromRetriedParent() throws IOException {
        load("retried");
        return read("child").start();
    }

    private List<String> callsOfFailedChildAfter(HistoryEvent start) throws IOException {
        load("failed");
        beans.send(lab.client().send("child", start));
        assertThat(beans.result("child")).isEqualTo("first, bug");
        return beans.calls;
    }

    @Test
    void aPurgeLeavesTheForgottenChildrenAndSaysHowManyTheyAre() throws IOException {
        load("forgotten");

        try (LogLines log = new LogLines("dev.inlay.internal.workflow")) {
            assertThat(lab.result(lab.client().purge("loop", true, false))).isEqualTo(3);

            assertThat(log.at(Level.WARN)).singleElement().asString().contains("'loop' leaves 7 children");
        }
        assertThat(beans.info(childId(6))).isNotNull();
        assertThat(beans.info(childId(7))).isNull();
        assertThat(beans.info(childId(139))).isNull();
    }

    private StoredInstance read(String id) {
        return lab.result(lab.client().read(id));
    }

    /** Replaces the state, and the process that may have cached it. */
    private void load(String dump) throws IOException {
        lab.store.values.clear();
        lines(dump).forEach(line -> lab.store.values.put(line.key(), new StoredValue(line.value(), "1")));
        lab.killAll();
    }

    private static List<Line> lines(String name) throws IOException {
        return Files.readAllLines(FIXTURE).stream()
                .map(line -> line.split(" ", -1))
                .filter(parts -> parts[0].equals(name))
                .map(parts -> new Line(
                        parts[1], new StateValue(Base64.getDecoder().decode(parts[3]), parts[2].equals("json"))))
                .toList();
    }
}
