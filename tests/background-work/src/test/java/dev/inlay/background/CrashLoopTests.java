package dev.inlay.background;

import static dev.inlay.background.CrashRemains.uuid;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.workflow.typed.activity.Attempt;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.BlockingWorkflowClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Work that has ended its process several times is set aside. */
class CrashLoopTests extends BackgroundContract {

    /** Only a late trigger can be a repetition. */
    @ParameterizedTest
    @EnumSource(names = {"JOB", "TASK"})
    void a_job_that_has_ended_processes_is_a_failed_trigger_and_other_work_runs(Kind kind) {
        BlockingJobClient jobs = configured.getBean(JobClient.class).blocking();
        Script poison = new Script(script -> {});
        String name = kind == Kind.JOB ? "plain-" + poison.id : TaskNames.of("Tasks.plain", poison.id);
        Instant due = Instant.now().minusSeconds(60);
        String method = kind == Kind.JOB ? "plain-*" : "Tasks.plain";
        jobs.pause(method);
        if (kind == Kind.JOB) {
            jobs.schedule(name, JobOptions.at(due), poison.id);
        } else {
            jobs.enqueue(
                    Tasks.class,
                    tasks -> tasks.plain(poison.id),
                    TaskOptions.at(due).withKey(poison.id));
        }
        new CrashRemains(configured).ofJob(kind == Kind.JOB ? "Desk.plain" : "Tasks.plain", name);

        jobs.resume(method);

        until(() -> jobs.get(name) == null);
        awaitReturn(submit(kind, configured, "plain", script -> {}));
        assertThat(poison.runs).hasValue(0);
        FailedTriggers failed = configured.getBean(InlayRuntime.class).client(FailedTriggers.class);
        assertThat(Objects.requireNonNull(failed.list(100).block(LIMIT)).triggers())
                .filteredOn(trigger -> trigger.key().name().equals(name))
                .singleElement()
                .satisfies(trigger -> {
                    assertThat(trigger.reason()).contains("5 processes have ended");
                    assertThat(trigger.attempts()).isOne();
                    assertThat(failed.retry(trigger.id()).block(LIMIT)).isOne();
                });
        awaitReturn(poison);
    }

    @Test
    void a_task_that_has_ended_processes_calls_the_method_for_its_failure() {
        BlockingJobClient jobs = configured.getBean(JobClient.class).blocking();
        Script poison = new Script(script -> {});
        jobs.pause("Tasks.watched");
        String name = jobs.enqueue(
                Tasks.class,
                tasks -> tasks.watched(poison.id),
                TaskOptions.at(Instant.now().minusSeconds(60)));
        new CrashRemains(configured).ofJob("Tasks.watched", name);

        jobs.resume("Tasks.watched");

        assertThat(poison.failure).succeedsWithin(LIMIT).asString().contains("5 processes have ended");
        assertThat(poison.runs).hasValue(0);
    }

    @Test
    void an_activity_that_has_ended_processes_is_set_aside_and_other_work_runs() throws IOException {
        CompletableFuture<String> workflow = new CompletableFuture<>();
        Script poison = submit(Kind.ACTIVITY, standard, "plain", script -> {
            workflow.complete(ActivityContext.current().workflowId());
            end.await();
        });
        assertThat(workflow).succeedsWithin(LIMIT);

        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(log);
        try {
            new CrashRemains(configured).ofActivity(standard, workflow.join());
            until(() -> log.list.stream()
                    .anyMatch(line -> line.getFormattedMessage().contains("instances have ended 5 times")));
        } finally {
            root.detachAppender(log);
        }

        awaitReturn(submit(Kind.ACTIVITY, configured, "plain", script -> {}));
        assertThat(poison.runs).hasValue(1);
    }

    @Test
    void a_step_that_has_ended_processes_before_its_events_were_stored_is_set_aside() {
        CompletableFuture<Attempt> running = new CompletableFuture<>();
        submit(Kind.ACTIVITY, configured, "plain", script -> {
            running.complete(Attempt.current());
            end.await();
        });
        Attempt attempt = assertThat(running).succeedsWithin(LIMIT).actual();
        BlockingWorkflowClient workflows = configured.getBean(BlockingWorkflowClient.class);
        String name =
                Objects.requireNonNull(workflows.get(attempt.workflowId())).name();
        // The history has three events before the step that gets the result.
        new CrashRemains(configured).ofStep(name, attempt.executionId(), 3);

        end.countDown();

        until(() -> String.valueOf(Objects.requireNonNull(workflows.get(attempt.workflowId()))
                        .stuckReason())
                .contains("instances have ended 5 times"));
        workflows.terminate(attempt.workflowId());
    }

    @ParameterizedTest
    @EnumSource(names = {"REMINDER", "LISTENER", "BINDING"})
    void work_that_has_ended_processes_is_set_aside_and_other_work_runs(Kind kind) {
        Script poison = new Script(script -> {});
        String key = uuid(
                switch (kind) {
                    case REMINDER -> "Clerk.plain/" + poison.id;
                    case LISTENER -> "Desk.plain/office/" + poison.id;
                    default -> "Desk.plain/" + uuid(poison.id);
                });
        crashes().write(key, "crashes=4".getBytes(StandardCharsets.UTF_8)).block(LIMIT);

        kind.submit(configured, "plain", poison.id);

        until(() -> new String(Objects.requireNonNull(crashes().read(key).block(LIMIT)), StandardCharsets.UTF_8)
                .contains("notBefore="));
        awaitReturn(submit(kind, configured, "plain", script -> {}));
        assertThat(poison.runs).hasValue(0);
    }
}
