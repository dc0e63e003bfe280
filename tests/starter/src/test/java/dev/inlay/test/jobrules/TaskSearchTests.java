package dev.inlay.test.jobrules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@Workshop.WorkshopTest
class TaskSearchTests {

    private final BlockingJobClient jobs;
    private final TestTime time;

    @Autowired
    TaskSearchTests(JobClient jobs, TestTime time) {
        this.jobs = jobs.blocking();
        this.time = time;
    }

    private Map<String, Long> failed() {
        return jobs.count(TaskQuery.inState(TaskState.FAILED)).byMethod();
    }

    @Test
    void aSearchFollowsATaskInVirtualTime() {
        TaskOptions options = TaskOptions.after(Duration.ofHours(1)).withLabel("Chair for order 4711");
        jobs.enqueue(Workshop.class, shop -> shop.makeSlowly("chair"), options);
        List<TaskInfo> seen = new ArrayList<>();

        for (Duration step : List.of(Duration.ZERO, Duration.ofHours(1), Duration.ofDays(6), Duration.ofDays(2))) {
            time.advance(step);
            seen.addAll(jobs.search(TaskQuery.matching("4711")).tasks());
        }

        assertThat(seen)
                .extracting(TaskInfo::state, TaskInfo::arguments)
                .as("the history has no arguments by default, and ends after seven days")
                .containsExactly(
                        tuple(TaskState.SCHEDULED, "[\"chair\"]"),
                        tuple(TaskState.RUNNING, "[\"chair\"]"),
                        tuple(TaskState.SUCCEEDED, null));
    }

    @Test
    void aTaskThatHasSucceededKeepsItsArgumentsOnlyIfItsMethodAsks() {
        jobs.enqueue(Workshop.class, shop -> shop.make("secret password"));
        jobs.enqueue(Workshop.class, shop -> shop.engrave("secret motto"));
        time.advance(Duration.ofMinutes(1));

        assertThat(jobs.search(TaskQuery.matching("secret")).tasks())
                .extracting(TaskInfo::state, TaskInfo::arguments)
                .containsExactly(tuple(TaskState.SUCCEEDED, "[\"secret motto\"]"));
    }

    @Test
    void failedWorkIsKeptUnlessItsMethodHasARetention() {
        jobs.enqueue(Workshop.class, shop -> shop.pay(1));
        jobs.schedule("broken-1", JobOptions.after(Duration.ZERO));

        time.advance(Duration.ofDays(29));
        assertThat(failed()).containsOnlyKeys("Workshop.pay", "broken-*");
        time.advance(Duration.ofDays(2));
        assertThat(failed()).containsOnlyKeys("broken-*");
    }
}
