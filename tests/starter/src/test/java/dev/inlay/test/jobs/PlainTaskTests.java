package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.spring.test.TestTasks;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** Tasks in tests without the reset. */
@Tag("slow")
@SpringBootTest(
        classes = PlainTaskTests.Application.class,
        properties = {"spring.main.web-application-type=none", "spring.application.name=reminders"})
class PlainTaskTests {

    @EnableAutoConfiguration
    @Import(Reminders.class)
    static class Application {}

    static class Reminders {
        @Durable
        void remind(int user) {}
    }

    @RepeatedTest(3)
    void aKeyIsTakenOnlyByTheTasksOfTheSameTest(@Autowired BlockingJobClient jobs, @Autowired TestTasks tasks) {
        TaskOptions options = TaskOptions.after(Duration.ofDays(1)).withKey("ada");

        assertThat(jobs.submit(Reminders.class, it -> it.remind(1), options).outcome())
                .isEqualTo(Outcome.ENQUEUED);
        assertThat(jobs.submit(Reminders.class, it -> it.remind(2), options).outcome())
                .isEqualTo(Outcome.DROPPED);
        tasks.assertEnqueued(Reminders.class, it -> it.remind(1));
    }
}
