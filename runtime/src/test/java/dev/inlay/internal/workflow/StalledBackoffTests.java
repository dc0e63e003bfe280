package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows that only a deployment can cure cost next to nothing until then, and continue soon afterwards. */
class StalledBackoffTests {

    private static final List<String> IDS =
            IntStream.range(0, 10).mapToObj(number -> "w" + number).toList();

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;
    private volatile boolean isFixed;

    @AfterEach
    void close() {
        beans.close();
    }

    private void stallAll(boolean isIndexed, Duration duration) {
        lab.index.exists = isIndexed;
        RecoveryInvariant.watch(lab);
        stallWithoutInvariant(duration);
    }

    /** The invariant does not know the reminders of daprd. */
    private void stallWithoutInvariant(Duration duration) {
        beans.deploy(run -> {
            if (!isFixed) {
                throw new IllegalStateException("a bug");
            }
            return run.shop.slow(run.input).block();
        });
        IDS.forEach(id -> beans.start(id, id));
        lab.pass(duration);
    }

    private void assertAllCallTheirActivityWithin(int seconds) {
        beans.calls.clear();
        lab.pass(Duration.ofSeconds(seconds));
        assertThat(beans.calls).containsAll(IDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRetriesBackOffToFiveMinutesAndTheReasonStaysReported(boolean writesDaprReminders) {
        lab.settings = Lab.settings(writesDaprReminders);
        stallAll(true, Duration.ofSeconds(20));
        beans.replays.set(0);
        lab.scheduler.writes = 0;
        lab.store.writes = 0;

        lab.pass(Duration.ofSeconds(50));
        assertThat(lab.scheduler.writes).isZero();
        lab.pass(Duration.ofHours(1));

        assertThat(beans.replays.get()).isBetween(12 * IDS.size(), 15 * IDS.size());
        assertThat(lab.scheduler.writes).isLessThanOrEqualTo(15 * IDS.size());
        assertThat(lab.store.writes).isZero();
        for (int minute = 0; minute < 5; minute++) {
            lab.pass(Duration.ofMinutes(1));
            assertThat(lab.result(lab.instances.get(0).engine.stuckReasonOf(lab.status("w0"))))
                    .startsWith("code_error: ");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newInstancesWakeThemAtOnceAndNoReminderIsLeft(boolean writesDaprReminders) {
        lab.settings = Lab.settings(writesDaprReminders);
        stallAll(true, Duration.ofMinutes(20));

        isFixed = true;
        lab.killAll();

        assertAllCallTheirActivityWithin(3);
        lab.pass(Duration.ofMinutes(6));
        IDS.forEach(id -> assertThat(beans.result(id)).isEqualTo(id));
        assertThat(beans.calls).containsOnlyOnceElementsOf(IDS);
        assertThat(lab.scheduler.names()).isEmpty();
    }

    @Test
    void aMoveToARunningInstanceWakesThemEvenAfterAnOutage() {
        stallAll(true, Duration.ofMinutes(20));

        isFixed = true;
        lab.scheduler.isDown = true;
        lab.moveAll(Duration.ZERO);
        lab.pass(Duration.ofSeconds(3));
        lab.scheduler.isDown = false;

        assertAllCallTheirActivityWithin(6);
    }

    @Test
    void aCrashAfterTheEndOfAStallIsRecoveredWithoutTheBackoff() {
        stallAll(true, Duration.ofMinutes(20));
        isFixed = true;
        lab.killAll();
        assertAllCallTheirActivityWithin(3);

        lab.killAll();

        assertAllCallTheirActivityWithin(12);
    }

    @Test
    void withoutAnIndexTheyAreRetriedEveryMinute() {
        stallAll(false, Duration.ofMinutes(20));
        beans.replays.set(0);
        lab.pass(Duration.ofMinutes(10));
        assertThat(beans.replays.get()).isEqualTo(10 * IDS.size());

        isFixed = true;
        lab.killAll();

        assertAllCallTheirActivityWithin(61);
    }

    @Test
    void aWorkflowThatDaprdHasStalledGetsItsRowSoThatNewCodeFindsIt() {
        lab.index.exists = true;
        stallWithoutInvariant(Duration.ofMinutes(20));
        lab.index.stored.clear();
        List<JobSpec> own = List.copyOf(lab.scheduler.jobs.values());
        lab.scheduler.jobs.clear();
        lab.killAll();
        own.forEach(job -> lab.scheduler.add(new JobSpec(
                new JobKey(job.key().target(), "new-event-daprd"),
                null,
                lab.time.now().toString(),
                null,
                null,
                job.data(),
                null)));
        lab.pass(Duration.ofMinutes(1));

        isFixed = true;
        lab.killAll();

        assertAllCallTheirActivityWithin(3);
    }
}
