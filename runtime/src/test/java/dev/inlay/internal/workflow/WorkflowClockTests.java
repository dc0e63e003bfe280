package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.workflow.core.Events;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows whose hosts disagree with the scheduler about the time, with and without Dapr's reminders. */
class WorkflowClockTests {

    private static final Duration BEHIND = Duration.ofMinutes(-5);

    private static Lab startAfter(Duration delay, boolean writesDaprReminders) {
        Lab lab = new Lab(1, 3, Lab.settings(writesDaprReminders));
        lab.workflows.put("order", flow -> flow.call("echo", "done"));
        lab.result(lab.client()
                .start(Lab.request("order", "a", "").toBuilder()
                        .setScheduledStartTimestamp(
                                Events.timestamp(lab.time.now().plus(delay)))
                        .build()));
        lab.pass(Duration.ofMinutes(1));
        return lab;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartIsDueByTheClockOfTheScheduler(boolean writesDaprReminders) {
        Lab lab = startAfter(Duration.ofMinutes(10), writesDaprReminders);
        lab.skew = BEHIND;

        lab.pass(Duration.ofMinutes(8));
        assertThat(lab.activities).isEmpty();
        lab.pass(Duration.ofMinutes(2));

        assertThat(lab.activities).containsExactly("done");
        assertThat(lab.output("a")).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEarlyReminderOfDaprdOrOfAnotherRunNeitherStartsNorStrandsAWorkflow(boolean writesDaprReminders) {
        Lab lab = startAfter(Duration.ofMinutes(10), writesDaprReminders);
        JobSpec own = lab.scheduler.jobs.values().iterator().next();
        lab.scheduler.jobs.clear();
        Instant now = lab.time.now();

        lab.scheduler.add(new JobSpec(
                new JobKey(own.key().target(), "start-other"), null, now.toString(), null, null, own.data(), null));
        lab.pass(Duration.ofMinutes(8));

        assertThat(lab.activities).isEmpty();
        assertThat(lab.scheduler.jobs).containsOnlyKeys(own.key());
        assertThat(lab.output("a")).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartThatWasDueSurvivesAClockThatIsSetBack(boolean writesDaprReminders) {
        Lab lab = new Lab(1, 3, Lab.settings(writesDaprReminders));
        lab.workflows.put("order", flow -> "done");
        lab.skew = BEHIND.negated();
        // The guard is created between the decision against a start reminder and the commit.
        lab.scheduler.onAdd = guard -> lab.skew = Duration.ZERO;
        lab.stepTime = Duration.ofSeconds(20);

        lab.result(lab.client()
                .start(Lab.request("order", "a", "").toBuilder()
                        .setScheduledStartTimestamp(Events.timestamp(lab.time.now()))
                        .build()));

        assertThat(lab.output("a")).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimerThatIsEarlyForItsHostFiresAndReplays(boolean writesDaprReminders) {
        Lab lab = new Lab(1, 3, Lab.settings(writesDaprReminders));
        lab.workflows.put("order", flow -> {
            flow.join(flow.timer(Duration.ofMinutes(2)));
            return flow.call("echo", "slept") + flow.event("go");
        });
        lab.start("order", "a", "");
        lab.pass(Duration.ofMinutes(1));
        lab.skew = BEHIND;

        lab.pass(Duration.ofMinutes(2));
        assertThat(lab.activities).containsExactly("slept");
        lab.skew = Duration.ZERO;
        lab.killAll();
        lab.raise("a", "go", "!");

        assertThat(lab.output("a")).isEqualTo("slept!");
        assertThat(lab.activities).containsExactly("slept");
    }
}
