package dev.inlay.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

@ExtendWith(OutputCaptureExtension.class)
class MethodStatusesTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final JobClient jobs = mock();
    private final JobInspection inspection = mock();
    private final MethodStatuses statuses = new MethodStatuses(jobs, inspection, TimeSource.of(clock));

    @BeforeEach
    void addMethod() {
        when(jobs.methods()).thenReturn(Flux.just(new JobMethodStatus("mail", false, 7, 0, null)));
    }

    private @Nullable Long failedAfter(int seconds, Mono<Long> count) {
        when(inspection.countFailed()).thenReturn(count.map(number -> Map.of("mail", number)));
        clock.advanceTimeBy(Duration.ofSeconds(seconds));
        return statuses.failed("mail");
    }

    @Test
    void manyFailedTriggersAreCountedLessOften() {
        assertThat(failedAfter(0, Mono.just(1L))).isEqualTo(1);
        assertThat(failedAfter(10, Mono.just(10_000L))).isEqualTo(10_000);
        assertThat(failedAfter(10, Mono.just(20_000L))).isEqualTo(10_000);
        assertThat(failedAfter(300, Mono.just(20_000L))).isEqualTo(20_000);
    }

    @Test
    void aCountThatFailsIsLoggedAndLeavesTheOtherGaugesTheirValues(CapturedOutput log) {
        assertThat(failedAfter(0, Mono.just(1L))).isEqualTo(1);

        assertThat(failedAfter(10, Mono.error(new IllegalStateException("no index"))))
                .isNull();

        assertThat(statuses.get("mail")).extracting(JobMethodStatus::backlog).isEqualTo(7L);
        assertThat(log).contains("inlay.jobs.failed has no value: no index");
    }
}
