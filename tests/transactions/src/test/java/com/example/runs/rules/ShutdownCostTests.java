package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.call.BackgroundShutdown;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** An orderly shutdown is neither a failure nor a crash. Each method here has one attempt. */
class ShutdownCostTests {
    /** The first run may go uncounted. Six would reach the limit of a crash loop, but each restart takes seconds. */
    private static final int SHUTDOWNS = 2;

    private final HikariDataSource pool = Instance.pool(Postgres.newDatabase(), 6);

    @TempDir
    Path home;

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void aFailureDuringTheGracePeriodCostsNoAttempt() {
        Work work;
        try (Instance app = Studio.start(Access.JDBC, pool, home, "20s")) {
            CountDownLatch closing = app.bean(Studio.class).closing;
            work = new Work((id, run) -> {
                if (run == 1) {
                    closing.await();
                    throw new IllegalStateException("the executor is shut down");
                }
            });
            work.submit(app);
            work.awaitRun(1);
        }

        assertSucceedsInRun(work, 2);
    }

    @Test
    void aReminderOfTheLastInstanceGetsTheGracePeriod() {
        AtomicBoolean hasEnded = new AtomicBoolean();
        try (Instance app = Studio.start(Access.JDBC, pool, home, "20s")) {
            BackgroundShutdown shutdown = app.bean(BackgroundShutdown.class);
            Script script = Script.of((id, run) -> {
                Awaitility.await()
                        .pollInSameThread()
                        .atMost(Duration.ofMinutes(1))
                        .during(Duration.ofMillis(500))
                        .until(() -> !shutdown.isRunning());
                hasEnded.set(true);
            });
            app.bean(ActorClient.class)
                    .blocking()
                    .invoke(new ActorKey("Alarm", script.id()), "set", null, String.class);
            eventually(() -> assertThat(script.runs()).hasValue(1));
        }
        assertThat(hasEnded).isTrue();
    }

    @Test
    void anOrderlyShutdownDeletesTheCountOfCrashes() {
        Work work = new Work((id, run) -> {
            if (run <= SHUTDOWNS) {
                Script.awaitInterrupt();
            }
        });

        for (int run = 1; run <= SHUTDOWNS; run++) {
            try (Instance app = Studio.start(Access.JDBC, pool, home, "100ms")) {
                if (run == 1) {
                    work.submit(app);
                }
                work.awaitRun(run);
                if (run == SHUTDOWNS) {
                    assertThat(storedCounts())
                            .anyMatch(key -> key.endsWith("crashes"))
                            .anyMatch(key -> key.endsWith("repetitions"));
                }
            }
            assertThat(storedCounts()).as("after shutdown %d", run).isEmpty();
        }

        assertSucceedsInRun(work, SHUTDOWNS + 1);
    }

    private List<String> storedCounts() {
        return new JdbcTemplate(pool)
                .queryForList(
                        "SELECT key FROM inlay_state WHERE key ~ '(crashes|repetitions)$' AND key !~ 'processes'",
                        String.class);
    }

    private void assertSucceedsInRun(Work work, int run) {
        try (Instance app = Studio.start(Access.JDBC, pool, home)) {
            work.awaitRun(run);
            assertThat(Studio.OneStep.result(app, work.activity)).isEqualTo("done");
            for (String method : List.of("Chores.once", "Chores.digest")) {
                eventually(() -> assertThat(app.jobs().runs(method, 20))
                        .anyMatch(each -> each.state() == JobRun.State.SUCCEEDED)
                        .allMatch(each -> each.attempt() == 1 && each.state() != JobRun.State.FAILED));
            }
            assertThat(app.failedTriggers()).isEmpty();
        }
    }

    private record Work(Script task, Script scheduled, Script activity) {
        Work(Script.Body body) {
            this(Script.of(body), Script.named("digest", body), Script.of(body));
        }

        void submit(Instance app) {
            // Only a job that is overdue can be a repetition, and is counted.
            app.jobs()
                    .enqueue(
                            Chores.class,
                            chores -> chores.once(task.id()),
                            TaskOptions.at(Instant.now().minusSeconds(60)));
            eventually(() -> assertThat(app.jobs().runNow("Chores.digest")).isTrue());
            Studio.OneStep.start(app, "once", activity);
        }

        void awaitRun(int run) {
            eventually(() -> assertThat(List.of(task, scheduled, activity))
                    .map(script -> script.runs().get())
                    .containsExactly(run, run, run));
        }
    }
}
