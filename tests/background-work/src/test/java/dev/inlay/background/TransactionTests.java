package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.spring.internal.workflow.ActivityTransactions;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** What background work commits, and to which database. */
class TransactionTests extends BackgroundContract {

    @Test
    void a_stopped_job_that_ignores_its_interrupt_commits_nothing() {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        Script deaf = submit(Kind.JOB, standard, "transactional", script -> {
            note(standard, script);
            written.complete(true);
            stopped.join();
        });
        assertThat(written).succeedsWithin(LIMIT);

        standard.getBean(JobClient.class).blocking().cancel("transactional-" + deaf.id);
        stopped.complete(true);

        assertThat(deaf.failure).succeedsWithin(LIMIT).isInstanceOf(CancellationException.class);
        assertThat(notes(standard, deaf)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void a_transactional_method_can_choose_its_tenant(Kind kind) {
        Script routed = submit(kind, configured, "transactional", script -> {
            Office.TENANT.set("north");
            note(configured, script);
            Office.TENANT.remove();
        });

        awaitReturn(routed);
        assertThat(notes(configured, routed)).isZero();
        Office.TENANT.set("north");
        assertThat(notes(configured, routed)).isOne();
    }

    @Test
    void an_activity_commits_once_for_a_tenant_that_has_the_table() {
        ExactlyOnce once = Objects.requireNonNull(configured
                .getBean(ActivityTransactions.class)
                .of(Office.Desk.class, ClassUtils.getMethod(Work.class, "transactional", String.class)));
        Script script = new Script(running -> note(configured, running));
        Mono<String> code = Mono.fromCallable(() -> {
            Script.run(script.id);
            return script.runs.toString();
        });
        Office.TENANT.set("south");
        configured
                .getBean(JdbcTemplate.class)
                .execute(
                        "CREATE TABLE inlay_activities (app VARCHAR, id VARCHAR, task INT, done INT, result VARBINARY, changed_at BIGINT, PRIMARY KEY (app, id))");

        assertThat(once.run(script.id, 1, null, code).block(LIMIT)).isEqualTo("1");
        assertThat(once.run(script.id, 2, null, code).block(LIMIT)).isEqualTo("1");

        assertThat(notes(configured, script)).isOne();
    }

    @Test
    void the_task_of_an_actor_runs_after_its_commit_and_not_after_a_failed_call() {
        BlockingJobClient jobs = configured.getBean(JobClient.class).blocking();
        CompletableFuture<String> tenant = new CompletableFuture<>();
        Script lost = new Script(script -> {});
        Script kept = new Script(script -> tenant.complete(Office.TENANT.get()));
        ActorKey clerk = new ActorKey(
                "Clerk",
                new Script(call -> {
                            call.failOnce();
                            assertNoTask(jobs, kept);
                        })
                        .id);
        ActorClient actors = configured.getBean(ActorClient.class);
        Office.TENANT.set("north");

        assertThatThrownBy(() -> actors.blocking().invoke(clerk, "delegate", lost.id, String.class))
                .hasMessageContaining("not yet");
        actors.blocking().invoke(clerk, "delegate", kept.id, String.class);

        assertThat(tenant).succeedsWithin(LIMIT).isEqualTo("north");
        assertNoTask(jobs, lost);
    }

    private static void assertNoTask(BlockingJobClient jobs, Script script) {
        assertThat(jobs.get(TaskNames.of("Tasks.plain", script.id))).isNull();
        assertThat(script.runs).hasValue(0);
    }

    @Test
    void a_task_that_outlasts_its_timeout_is_rolled_back_and_retried() {
        Script late = submit(Kind.TASK, standard, "impatient", script -> {
            if (script.runs.get() == 1) {
                note(standard, script);
                assertThatThrownBy(end::await).isInstanceOf(InterruptedException.class);
            }
        });

        awaitReturn(late);
        assertThat(late.runs).hasValueGreaterThan(1);
        assertThat(notes(standard, late)).isZero();
    }
}
