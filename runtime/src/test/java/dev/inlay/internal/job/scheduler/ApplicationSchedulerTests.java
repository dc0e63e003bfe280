package dev.inlay.internal.job.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.schedule.JobScheduler;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ApplicationSchedulerTests {

    @Test
    void noMethodOfTheSchedulerIsHiddenByItsDefault() {
        assertThat(Arrays.stream(ApplicationScheduler.class.getMethods())
                        .filter(method -> method.getDeclaringClass() == JobScheduler.class)
                        .map(Method::getName))
                .isEmpty();
    }

    @Test
    void anInstanceOnAnotherMachineIsReplacedOnlyByTheNextThatKeepsItsJobsItself() {
        JobUser elsewhere = new JobUser("1", "another machine", 1, 1, true);

        assertThat(elsewhere.hasEnded(JobUser.current(false))).isFalse();
        assertThat(elsewhere.hasEnded(JobUser.current(true))).isTrue();
    }
}
