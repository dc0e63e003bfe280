package dev.inlay.test.jobrules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

@Workshop.WorkshopTest
class RunRulesTests {

    private final BlockingJobClient jobs;
    private final TestTime time;
    private final List<String> calls;

    @Autowired
    RunRulesTests(JobClient jobs, TestTime time, Workshop workshop) {
        this.jobs = jobs.blocking();
        this.time = time;
        this.calls = workshop.calls;
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    @Test
    void aTaskHasTwentyAttemptsInAboutTenHours() {
        String name = jobs.enqueue(Workshop.class, Workshop::fail);
        time.advance(Duration.ofHours(9));
        assertThat(jobs.status(name)).isNotNull();
        time.advance(Duration.ofHours(3));

        assertThat(calls).hasSize(20);
        assertThat(jobs.status(name)).isNull();
    }

    @Test
    void aMethodWithoutATimeoutTakesAsLongAsItNeeds() {
        String name = jobs.enqueue(Workshop.class, Workshop::dry);
        time.advance(Duration.ofHours(5));

        assertThat(calls).containsExactly("dry at 7200");
        assertThat(jobs.runs(name, 5)).hasSize(1);
    }

    @Test
    void aRetryWaitsForTheRunThatIgnoresItsInterrupt() {
        String name = jobs.enqueue(Workshop.class, Workshop::ignoreInterrupt);
        time.advance(Duration.ofMinutes(5));

        assertThat(calls).containsExactly("begun at 0", "begun at 70");
        assertThat(jobs.failedRuns(name, 5)).hasSize(2);
    }

    @Test
    void aRepeatingJobHasNoOtherRunUntilItsRetriesAreOver() {
        jobs.schedule("broken-1", JobOptions.every(Duration.ofMinutes(1)));
        time.advance(Duration.ofMinutes(13));

        assertThat(calls)
                .hasSize(3)
                .startsWith("attempt 1 for 2030-01-07T08:01:00Z", "attempt 2 for 2030-01-07T08:01:00Z");
        assertThat(calls.get(2)).startsWith("attempt 1");
    }

    @Test
    void aJobThatIsRunningIsNotStartedTwice() {
        String name = jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("chair"));
        time.advance(Duration.ofSeconds(30));

        assertThat(jobs.runNow(name)).isTrue();
        time.advance(Duration.ofMinutes(3));

        assertThat(calls).containsExactly("chair at 0");
    }

    @Test
    void aPauseStaysWhenItsJobIsReplacedOrDeleted() {
        JobOptions soon = JobOptions.after(Duration.ofSeconds(1));
        jobs.schedule("order-1", soon, "first");
        jobs.pause("order-1");
        jobs.schedule("order-1", soon, "replaced");
        time.advance(Duration.ofMinutes(1));
        jobs.delete("order-1");
        jobs.schedule("order-1", JobOptions.after(Duration.ZERO), "new");
        time.advance(Duration.ofMinutes(1));

        jobs.resume("order-1");
        time.awaitIdle();

        assertThat(calls).containsExactly("new at 120");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-1", "order-*"})
    void theDueTimesOfAPauseAreOneRun(String paused) {
        jobs.schedule("order-1", JobOptions.cron("0 * * * * *"), "chair");
        jobs.pause(paused);
        time.advance(Duration.ofSeconds(330));

        jobs.resume(paused);
        time.advance(Duration.ofMinutes(1));

        assertThat(calls).containsExactly("chair at 330", "chair at 360");
    }

    @Test
    void aPauseHoldsBackARetry() {
        String name = jobs.enqueue(Workshop.class, Workshop::fail);
        time.awaitIdle();
        jobs.pause(name);
        time.advance(Duration.ofMinutes(5));

        jobs.resume(name);
        time.awaitIdle();

        assertThat(calls).containsExactly("fail at 0", "fail at 300");
        assertThat(jobs.runs(name, 5)).extracting(JobRun::attempt).containsExactly(2, 1);
    }
}
