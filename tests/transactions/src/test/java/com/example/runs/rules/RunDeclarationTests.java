package com.example.runs.rules;

import static com.example.runs.Instance.LIMIT;
import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.WorkflowStatus;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** What annotations, the size of the pool and Spring's settings for schedules mean for a run. */
class RunDeclarationTests {
    private static HikariDataSource pool;
    private static Instance app;

    @BeforeAll
    static void start(@TempDir Path home) {
        pool = Instance.pool(Postgres.newDatabase(), 6);
        app = Studio.start(Access.JDBC, pool, home);
    }

    @AfterAll
    static void stop() {
        app.close();
        pool.close();
    }

    private static String runActivity(String method, Script script) {
        Studio.OneStep.start(app, method, script);
        return Studio.OneStep.result(app, script);
    }

    @Test
    void theAttemptAfterAHeartbeatTimeoutGetsTheLastProgress() {
        AtomicInteger reported = new AtomicInteger();
        CompletableFuture<Integer> resumed = new CompletableFuture<>();
        Script script = Script.of((id, run) -> {
            ActivityContext activity = ActivityContext.current();
            if (run > 1) {
                resumed.complete(activity.progress(Integer.class));
                return;
            }
            while (reported.get() < 7) {
                activity.heartbeat(reported.incrementAndGet());
            }
            Script.awaitInterrupt();
        });

        assertThat(runActivity("beating", script)).isEqualTo("done");
        assertThat(resumed).isCompletedWithValue(reported.get());
    }

    @Test
    void anActivityInheritsTheAttemptsOfAnInterfaceButNotItsName() {
        Script script = Script.of((id, run) -> {
            throw new IllegalStateException("declined");
        });

        assertThat(runActivity("charge", script)).startsWith("Steps.charge: ").contains("declined");
        assertThat(script.runs()).hasValue(1);
    }

    @Test
    void theTimeoutOfAnActivityCanBeAPlaceholder() {
        assertThat(runActivity("impatient", Script.of((id, run) -> Script.awaitInterrupt())))
                .contains("500ms");
    }

    @Test
    void theTimeoutOfAWorkflowCanBeAPlaceholder() {
        app.workflows().start(Studio.Endless.class, "endless", Studio.Endless::run);

        eventually(() -> assertThat(app.workflows().get("endless").status()).isEqualTo(WorkflowStatus.FAILED));
    }

    @Test
    void theTimeoutOfAnActorCanBeAPlaceholder() {
        Mono<String> call =
                app.bean(ActorClient.class).invoke(new ActorKey("Impatient", "1"), "hang", null, String.class);

        assertThat(catchThrowable(() -> call.block(LIMIT))).hasMessageContaining("500ms");
    }

    @Test
    void theTimesOfAReminderCanHaveDaysAndPlaceholders() {
        Script script = Script.of((id, run) -> {});
        app.bean(ActorClient.class).blocking().invoke(new ActorKey("Alarm", script.id()), "set", null, String.class);

        eventually(() -> assertThat(script.runs()).hasValue(1));
    }

    @Test
    void aScheduledMethodClaimsOnlyTheTasksThatThePoolHasRoomFor() {
        JobRegistry jobs = app.bean(InlayRuntime.class).client(JobRegistry.class);

        assertThat(jobs.handlerOf("Chores.digest")
                        .method()
                        .definition()
                        .invoker()
                        .currentCapacity())
                .isLessThan(pool.getMaximumPoolSize());
    }

    @Test
    void theFailureOfAScheduledMethodReachesSpringsErrorHandlerAndObservation() {
        Studio studio = app.bean(Studio.class);
        IllegalStateException failure = new IllegalStateException("no recipients");
        AtomicReference<Observation> current = new AtomicReference<>();
        Script.named("digest", (id, run) -> {
            current.set(app.bean(ObservationRegistry.class).getCurrentObservation());
            throw failure;
        });

        eventually(() -> assertThat(app.jobs().runNow("Chores.digest")).isTrue());

        eventually(() -> assertThat(studio.handledErrors).containsExactly(failure));
        eventually(() -> assertThat(studio.scheduledExecutions).hasSize(1));
        Observation.Context execution = studio.scheduledExecutions.get(0);
        assertThat(execution.getName()).isEqualTo("tasks.scheduled.execution");
        assertThat(current.get().getContext()).isSameAs(execution);
        assertThat(execution.getError()).isSameAs(failure);
        assertThat(execution.getLowCardinalityKeyValues())
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .contains("code.function=digest", "code.namespace=" + Chores.class.getName(), "outcome=ERROR");
    }

    @Test
    void aBacklogLeavesAConnectionToRequests() {
        CountDownLatch end = new CountDownLatch(1);
        Script inTwoTransactions = Script.of((id, run) -> app.notes().inNewTransaction(() -> {
            app.notes().add(id, run);
            if (run > 1) {
                awaitUninterrupted(end);
            }
        }));
        inTwoTransactions.complete(app, Chores::neverRollingBack);
        List<String> tasks = Stream.generate(() -> inTwoTransactions.enqueue(app, Chores::neverRollingBack))
                .limit(30)
                .toList();
        try {
            eventually(() -> assertThat(pool.getHikariPoolMXBean().getActiveConnections())
                    .isGreaterThanOrEqualTo(4));

            assertThat(app.notes().runsOf(inTwoTransactions.id())).containsExactly(1);
        } finally {
            end.countDown();
        }
        tasks.forEach(task -> inTwoTransactions.awaitEnd(app, task));
        assertThat(app.notes().runsOf(inTwoTransactions.id())).hasSize(31);
    }

    /** Short tasks make the instance claim ahead. */
    @Test
    void tasksThatWereClaimedAheadOfLongOnesGoBackToTheStore() {
        CountDownLatch end = new CountDownLatch(1);
        Script script = Script.of((id, run) -> {
            if (run > 200) {
                end.await();
            }
        });
        String waiting = "SELECT count(*) FROM inlay_cluster_jobs WHERE queue LIKE '%target:%Chores.transactional%'";
        app.jobs().pause("Chores.transactional");
        List<String> tasks = Stream.generate(() -> script.enqueue(app, Chores::transactional))
                .limit(260)
                .toList();
        app.jobs().resume("Chores.transactional");
        try {
            eventually(() -> assertThat(script.runs()).hasValueGreaterThan(200));

            eventually(() -> assertThat(app.bean(JdbcTemplate.class).queryForObject(waiting, Integer.class))
                    .isGreaterThanOrEqualTo(60 - pool.getMaximumPoolSize()));
        } finally {
            end.countDown();
        }
        tasks.forEach(task -> script.awaitEnd(app, task));
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
