package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A retention that is set or changed after workflows have ended. */
class RetentionSweepTests {

    private final Lab lab = new Lab(1, 3, Lab.settings(false));

    RetentionSweepTests() {
        lab.workflows.put("echo", flow -> flow.input());
        lab.workflows.put("fail", flow -> flow.call("fail", ""));
        lab.workflows.put("wait", flow -> flow.event("go"));
    }

    private void retainCompleted(int minutes) {
        lab.settings = new WorkflowSettings(false, 0, 0, Map.of("completed", Duration.ofMinutes(minutes)));
        lab.killAll();
    }

    private long sweep() {
        return lab.result(lab.instances.get(0).engine.applyRetention());
    }

    private void pass(int minutes) {
        lab.pass(Duration.ofMinutes(minutes));
    }

    @Test
    void theRetentionCountsFromTheEndAndGoesByTheStatus() {
        lab.start("echo", "old", "");
        lab.start("fail", "failed", "");
        lab.start("wait", "recent", "");
        lab.start("wait", "open", "");
        pass(20);
        lab.raise("recent", "go", "");
        pass(5);
        retainCompleted(10);

        assertThat(sweep()).isEqualTo(1);
        assertThat(sweep()).isZero();

        assertThat(lab.status("old")).isNull();
        pass(4);
        assertThat(lab.status("recent")).isNotNull();
        pass(2);
        assertThat(lab.status("recent")).isNull();
        assertThat(lab.status("failed")).isNotNull();
        assertThat(lab.status("open")).isNotNull();
    }

    @Test
    void aChangedRetentionReplacesTheEarlierOne() {
        retainCompleted(10);
        lab.start("echo", "a", "");
        pass(1);

        retainCompleted(60);
        assertThat(sweep()).isZero();
        pass(20);
        retainCompleted(5);
        assertThat(sweep()).isEqualTo(1);

        assertThat(lab.scheduler.names()).isEmpty();
    }

    @Test
    void overdueWorkflowsDoNotFloodTheScheduler() {
        IntStream.range(0, 50).forEach(number -> lab.start("echo", "w" + number, ""));
        pass(2);
        retainCompleted(1);
        List<Integer> waiting = new ArrayList<>();
        lab.scheduler.onAdd = job -> waiting.add(lab.scheduler.jobs.size());

        assertThat(sweep()).isEqualTo(50);

        assertThat(lab.keys()).isEmpty();
        assertThat(waiting).noneMatch(reminders -> reminders > 2);
    }

    @Test
    void withoutARetentionTheCallNamesTheProperty() {
        assertThatThrownBy(this::sweep).hasMessageContaining("set inlay.workflows.retention");
    }
}
