package dev.inlay.test.jobrules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.TaskOptions;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;

@Workshop.WorkshopTest
@ExtendWith(OutputCaptureExtension.class)
class TaskRulesTests {

    private final BlockingJobClient jobs;
    private final TestTime time;
    private final List<String> calls;

    @Autowired
    TaskRulesTests(JobClient jobs, TestTime time, Workshop workshop) {
        this.jobs = jobs.blocking();
        this.time = time;
        this.calls = workshop.calls;
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    @Test
    void aKeyIsTakenWhileItsTaskRunsAndOnlyForItsMethod() {
        TaskOptions key = TaskOptions.now().withKey("7");
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("first"), key);
        time.advance(Duration.ofSeconds(30));
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("duplicate"), key);
        jobs.enqueue(Workshop.class, shop -> shop.make("other"), key);
        time.advance(Duration.ofMinutes(1));
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("second"), key);
        time.advance(Duration.ofMinutes(2));

        assertThat(calls).containsExactly("first at 0", "other at 30", "second at 90");
    }

    @Test
    void aCancellationDoesNotReachTheNextTaskWithTheSameKey() {
        TaskOptions key = TaskOptions.now().withKey("7");
        String name = jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("first"), key);
        time.awaitIdle();

        jobs.cancel(name);
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("second"), key);
        time.advance(Duration.ofMinutes(2));

        assertThat(jobs.runs(name, 5))
                .extracting(JobRun::state)
                .containsExactly(JobRun.State.SUCCEEDED, JobRun.State.CANCELLED);
    }

    @Test
    void aReactiveClientStoresATaskOnlyForASubscriber(@Autowired JobClient client) {
        Mono<String> task = client.enqueue(Workshop.class, shop -> shop.make("chair"));
        time.advance(Duration.ofSeconds(5));
        task.block();
        time.awaitIdle();

        assertThat(calls).containsExactly("chair at 5");
    }

    @Test
    void aBacklogRunsInTheOrderOfItsDueTimes() {
        jobs.pause("Workshop.makeInTurn");
        jobs.enqueueAll(
                Workshop.class,
                List.of(2, 3, 1),
                Workshop::makeInTurn,
                ago -> TaskOptions.at(time.now().minusSeconds(ago)));
        time.awaitIdle();
        jobs.resume("Workshop.makeInTurn");
        time.awaitIdle();

        assertThat(calls).containsExactly("3 at 0", "2 at 0", "1 at 0");
    }

    @Test
    void thePrefixOfAMethodDeletesItsDueAndItsLaterTasksAndNoOthers() {
        TaskOptions later = TaskOptions.after(Duration.ofSeconds(5));
        jobs.pause("Workshop.make");
        jobs.enqueue(Workshop.class, shop -> shop.make("due"));
        jobs.enqueue(Workshop.class, shop -> shop.make("later"), later);
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("kept"), later);
        time.awaitIdle();

        jobs.deleteAll("inlay.task:Workshop.make:");
        jobs.resume("Workshop.make");
        time.advance(Duration.ofMinutes(2));

        assertThat(calls).containsExactly("kept at 5");
    }

    @Test
    void theArgumentOfARemovedParameterIsIgnored() {
        jobs.schedule("inlay.task:Workshop.make:old", JobOptions.after(Duration.ZERO), List.of("chair", 4));
        time.awaitIdle();

        assertThat(calls).containsExactly("chair at 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Workshop.note", "Workshop.order", "order-*"})
    void aStoredTaskCallsNoMethodWithoutDurableAndKeepsWaiting(String method) {
        String name = "inlay.task:" + method + ":1";
        jobs.schedule(name, JobOptions.after(Duration.ZERO), List.of("chair"));
        time.advance(Duration.ofHours(3));

        assertThat(calls).isEmpty();
        assertThat(jobs.status(name))
                .extracting(JobStatus::state, JobStatus::failedAttempts)
                .containsExactly(JobStatus.State.DUE, 0);
    }

    @Test
    void anInstanceLeavesTheTasksOfMethodsThatAreDisabledOrNotIncludedAndWarns(CapturedOutput log) {
        List<String> names = List.of(
                jobs.enqueue(Workshop.class, Workshop::disabled), jobs.enqueue(Workshop.class, Workshop::notIncluded));
        time.advance(Duration.ofHours(2));

        assertThat(calls).isEmpty();
        assertThat(names).map(jobs::status).extracting(JobStatus::state).containsOnly(JobStatus.State.DUE);
        assertThat(log).contains("does not run that method", "cure: form a cluster with a worker");
    }

    @Test
    void aTaskWhoseMethodIsGoneIsReportedWithTheCure(CapturedOutput log) {
        jobs.schedule("inlay.task:Workshop.renamed:1", JobOptions.after(Duration.ZERO), List.of());
        time.advance(Duration.ofHours(2));

        assertThat(log).contains("add @Durable(formerNames = \"Workshop.renamed\")");
    }
}
