package dev.inlay.docs.guides;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.test.TestTasks;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Has the configuration of {@link OrderEventsTests}, so that one application serves both. */
@SpringBootTest
class SignUpsTests {

    @Test
    void anInvitedUserIsWelcomedTomorrow(@Autowired SignUps signUps, @Autowired TestTasks tasks) {
        tasks.hold();

        signUps.invited(42);

        tasks.assertEnqueued(WelcomeMails.class, mails -> mails.send(42), TaskOptions.after(Duration.ofDays(1)));
    }

    /** The key would be taken if the first repetition had left its task behind. */
    @RepeatedTest(2)
    void inRealTimeAHeldTaskDoesNotRunAndIsGoneAfterItsTest(
            @Autowired BlockingJobClient jobs, @Autowired TestTasks tasks) {
        assertThat(jobs.paused()).isEmpty();
        tasks.hold();

        String name = jobs.enqueue(
                WelcomeMails.class, mails -> mails.send(7), TaskOptions.now().withKey("held"));

        tasks.assertEnqueued(WelcomeMails.class, mails -> mails.send(7));
        assertThat(jobs.runs(name, 5)).isEmpty();
    }
}
