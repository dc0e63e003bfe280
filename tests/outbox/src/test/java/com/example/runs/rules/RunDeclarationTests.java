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
import dev.inlay.job.internal.run.JobRegistry;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.WorkflowStatus;
import io.micrometer.observation.Observation;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** What annotations and Spring's settings for schedules mean for a run. */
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
        Script.named("digest", (id, run) -> {
            throw failure;
        });

        eventually(() -> assertThat(app.jobs().runNow("Chores.digest")).isTrue());

        eventually(() -> assertThat(studio.handledErrors).containsExactly(failure));
        eventually(() -> assertThat(studio.scheduledExecutions).hasSize(1));
        Observation.Context execution = studio.scheduledExecutions.get(0);
        assertThat(execution.getName()).isEqualTo("tasks.scheduled.execution");
        assertThat(execution.getError()).isSameAs(failure);
        assertThat(execution.getLowCardinalityKeyValues())
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .contains("code.function=digest", "code.namespace=" + Chores.class.getName(), "outcome=ERROR");
    }
}
