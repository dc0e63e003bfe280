package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobStatus;
import dev.inlay.test.TestTime;
import dev.inlay.test.jobs.Office.Calls;
import dev.inlay.test.jobs.Office.OfficeTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome;

@OfficeTest
class DurableScheduleTests {

    private final BlockingJobClient jobs;
    private final TestTime time;
    private final Calls calls;

    @Autowired
    DurableScheduleTests(JobClient jobs, TestTime time, Calls calls) {
        this.jobs = jobs.blocking();
        this.time = time;
        this.calls = calls;
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    @RepeatedTest(2)
    void eachKindOfScheduleIsDueAsInSpringInEachTest() {
        time.advance(Duration.ofHours(2));

        assertThat(calls.of("delayed")).containsExactly(1800L, 5500L);
        assertThat(calls.of("reactive"))
                .as("its first run was part of the start")
                .containsExactly(3600L, 7200L);
        assertThat(calls.of("repeated")).containsExactly(3600L, 5400L);
        assertThat(calls.of("once")).containsExactly(1200L, 1500L);
        assertThat(calls.of("slow"))
                .as("without retries or the times during a run")
                .containsExactly(3600L, 3720L);
        assertThat(calls.of("poll Prices")).isEqualTo(calls.of("poll Stock")).containsExactly(3600L);
        assertThat(jobs.status("Reports.repeated"))
                .extracting(JobStatus::nextTime)
                .isEqualTo(Instant.parse("2030-02-04T09:00:00Z"));
    }

    @Test
    void aJobThatIsRunNowKeepsItsNextTime() {
        assertThat(jobs.runNow("Reports.repeated")).isTrue();
        time.advance(Duration.ofHours(1));

        assertThat(calls.of("repeated")).containsExactly(0L, 3600L);
    }

    @Test
    void springCronChangesOnlyTheSchedulesThatMeanSomethingElse() {
        assertThat(jobs.list())
                .extracting(job -> job.name() + ": " + job.options().schedule())
                .contains(
                        "payroll: @spring TZ=UTC 0 0 9 15-21 * FRI",
                        "Prices.poll: TZ=UTC 0 0 9 * * *",
                        "Reports.delayed: @every 1h0m0s after each run");
    }

    @Test
    void springListsDurableMethodsButRunsOnlyThePlainOnes(@Autowired ScheduledTaskHolder spring) {
        String reports = Office.Reports.class.getName();

        assertThat(spring.getScheduledTasks())
                .filteredOn(task -> task.getTask().getClass().getName().startsWith("org.springframework."))
                .extracting(ScheduledTask::toString)
                .containsExactly(reports + ".plain");
        assertThat(new ScheduledTasksEndpoint(List.of(spring)).scheduledTasks().getFixedRate())
                .extracting(task -> task.getRunnable().getTarget())
                .containsExactly(reports + ".reactive");
    }

    @Test
    void springListsTheNextAndTheLastExecution(@Autowired ScheduledTaskHolder spring) {
        time.advance(Duration.ofHours(2));

        // The list leaves out what the scheduler has not answered within two seconds.
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertExecutions(spring));
    }

    private static void assertExecutions(ScheduledTaskHolder spring) {
        assertThat(spring.getScheduledTasks())
                .filteredOn(task -> task.toString().endsWith(".slow"))
                .singleElement()
                .satisfies(task -> {
                    TaskExecutionOutcome last = task.getTask().getLastExecutionOutcome();
                    assertThat(last.executionTime()).isEqualTo("2030-01-07T09:02:00Z");
                    assertThat(last.throwable()).hasMessage("java.lang.IllegalStateException: no report");
                    // Spring adds the delay to the real time.
                    assertThat(Duration.between(Instant.now(), task.nextExecution()))
                            .isCloseTo(Duration.ofHours(23), Duration.ofMinutes(1));
                });
        assertThat(spring.getScheduledTasks())
                .filteredOn(task -> task.toString().matches(".*(delayed|reactive)"))
                .hasSize(2)
                .allMatch(task ->
                        task.getTask().getLastExecutionOutcome().status() == TaskExecutionOutcome.Status.SUCCESS);
    }
}
