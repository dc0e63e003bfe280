package com.example.runs.contract;

import static com.example.runs.Instance.LIMIT;
import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Stops each {@link Case}. All cases of one cause run at once and are stopped together; each is then reported as a test. */
class RunContractTests {
    /** All cases of a cause hold their transactions at the same time, and admission counts some of them twice. */
    private static final int POOL_SIZE = 200;

    @TempDir
    Path home;

    @TestFactory
    Stream<DynamicTest> aStoppedRunCommitsNothingWithJdbcAndWithoutAdmission() throws IOException {
        return stopAll(Access.JDBC);
    }

    @TestFactory
    Stream<DynamicTest> aStoppedRunCommitsNothingWithJpa() throws IOException {
        return stopAll(Access.JPA);
    }

    private Stream<DynamicTest> stopAll(Access access) throws IOException {
        List<Probe> all = new ArrayList<>();
        try (HikariDataSource pool = Instance.pool(Postgres.newDatabase(), POOL_SIZE)) {
            pool.setMinimumIdle(Case.allFor(Case.Cause.TIMEOUT).stream()
                    .mapToInt(Case::rowsOfOneRun)
                    .sum());
            List<Probe> cutOff;
            // With one delivery, an event for which the shutdown counted would be a dead letter.
            try (Instance app = Plant.start(access, pool, home, "1h", 1)) {
                List<Probe> cancelled = begin(app, Case.Cause.CANCELLATION);
                cancelled.forEach(each -> Plant.cancel(app, each));
                all.addAll(settle(app, cancelled));

                List<Probe> lost = begin(app, Case.Cause.LOST_CLAIM);
                app.expel();
                all.addAll(settle(app, lost));

                cutOff = begin(app, Case.Cause.SHUTDOWN);
            }
            cutOff.forEach(each -> each.hasOverlapped = !each.hasEnded);
            // The timeouts come last, when the JVM and the pool are warm, so that each method begins in time.
            try (Instance app = Plant.start(access, pool, home, "5s", 2)) {
                all.addAll(settle(app, cutOff));
                all.addAll(settle(app, begin(app, Case.Cause.TIMEOUT)));
                assertThat(app.failedTriggers()).isEmpty();
                all.forEach(each -> each.committed = app.notes().runsOf(each.row.id()));
            }
        }
        return all.stream().map(each -> DynamicTest.dynamicTest(each.row.id(), () -> verify(each)));
    }

    private static List<Probe> begin(Instance app, Case.Cause cause) {
        List<Probe> probes = Probe.createAll(cause);
        probes.forEach(each -> Plant.submit(app, each));
        eventually(() -> assertThat(probes)
                .filteredOn(each -> !each.isWaiting)
                .as("not begun")
                .isEmpty());
        return probes;
    }

    private static List<Probe> settle(Instance app, List<Probe> probes) {
        try {
            await().atMost(LIMIT).until(() -> {
                probes.forEach(each -> each.isSettled = each.isSettled || isSettled(app, each));
                return probes.stream().allMatch(each -> each.isSettled);
            });
        } catch (ConditionTimeoutException ignored) {
            // Each case that has not settled fails under its own name.
        }
        return probes;
    }

    private static boolean isSettled(Instance app, Probe probe) {
        Case row = probe.row;
        return probe.hasEnded
                && (!row.isRepeated()
                        || (probe.runs.get() > 1 && app.notes().runsOf(row.id()).size() >= row.rowsOfOneRun()))
                && Plant.isDone(app, probe);
    }

    private static void verify(Probe probe) {
        Case row = probe.row;
        assertThat(probe.hasLearned).as("%s learns of the stop", probe).isTrue();
        assertThat(probe.isDeadLetter).as("%s is a dead letter", probe).isFalse();
        assertThat(probe.runs.get()).as("runs of %s", probe).isEqualTo(row.isRepeated() ? 2 : 1);
        assertThat(probe.committed)
                .as("runs of %s that have committed", probe)
                .isEqualTo(Collections.nCopies(row.isRepeated() ? row.rowsOfOneRun() : 0, 2));
        if (row.hasVisibleEnd()) {
            assertThat(probe.cleanUpFailure).as("the clean-up of %s", probe).isNull();
        }
        if (row.isAwaited()) {
            assertThat(probe.hasOverlapped)
                    .as("%s outlives its attempt or its instance", probe)
                    .isFalse();
        }
        if (row.hasAttempts() && row.isRepeated()) {
            assertThat(probe.attempts)
                    .as("attempts of %s", probe)
                    .containsExactly(1, row.cause() == Case.Cause.TIMEOUT ? 2 : 1);
        }
        assertThat(probe.isSettled).as("%s has come to an end", probe).isTrue();
    }
}
