package dev.inlay.job.internal.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyConstant;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.testkit.internal.job.TestJobs;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JobTimesTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Job EVERY_MINUTE =
            Job.newBuilder().setSchedule("@every 1m").build();

    private final JobTimes times = new JobTimes(ZoneOffset.UTC);

    private static Trigger trigger(Job job, NextAttempt next) {
        Trigger first = TestJobs.trigger("order", TestJobs.ofApp("shop"), job, NOW);
        return new Trigger(first.key(), first.generation(), first.target(), next.progress(), first.job(), 0);
    }

    private NextAttempt first(Job job) {
        return Objects.requireNonNull(times.first(job, NOW));
    }

    /** The seconds after the first attempt at which a job is tried again, if every attempt fails at once. */
    private List<Long> attempts(Job job) {
        List<Long> seconds = new ArrayList<>();
        @Nullable NextAttempt next = first(job);
        while (next != null && seconds.size() < 10) {
            seconds.add(next.at().getEpochSecond() - NOW.getEpochSecond());
            next = times.after(trigger(job, next), TriggerOutcome.failed("no"), next.at(), next.at())
                    .next();
        }
        return seconds;
    }

    @Test
    void aFailedJobIsTriedThreeTimesMoreByDefault() {
        assertThat(attempts(TestJobs.once(NOW))).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void aFailedJobIsTriedForeverWithoutALimit() {
        JobFailurePolicy forever = JobFailurePolicy.newBuilder()
                .setConstant(JobFailurePolicyConstant.newBuilder()
                        .setInterval(com.google.protobuf.Duration.newBuilder().setSeconds(5)))
                .build();

        assertThat(attempts(
                        TestJobs.once(NOW).toBuilder().setFailurePolicy(forever).build()))
                .hasSize(10)
                .startsWith(0L, 5L, 10L);
    }

    @Test
    void theScheduleGoesOnAfterTheLastAttempt() {
        assertThat(attempts(EVERY_MINUTE)).startsWith(60L, 61L, 62L, 63L, 120L, 121L);
    }

    @Test
    void dueTimesThatPassedBeforeTheTriggerAreLeftOut() {
        Trigger late = trigger(EVERY_MINUTE, first(EVERY_MINUTE));

        NextAttempt next = times.after(late, TriggerOutcome.SUCCEEDED, NOW.plusSeconds(3_630), NOW.plusSeconds(3_631))
                .next();

        assertThat(next)
                .isEqualTo(new NextAttempt(new Progress(NOW, NOW.plusSeconds(3_660), 1, 0), NOW.plusSeconds(3_660)));
    }

    @Test
    void aReplicaInAnotherZoneKeepsTheZoneOfTheCreation() {
        JobTimes tokyo = new JobTimes(ZoneId.of("Asia/Tokyo"));
        Job noon = Job.newBuilder().setSchedule("0 0 12 * * *").build();
        NextAttempt first = Objects.requireNonNull(tokyo.first(noon, NOW));
        Trigger plain = trigger(noon, first);
        Trigger stored = new Trigger(
                plain.key(), plain.generation(), plain.target(), plain.progress(), tokyo.withZone(plain.job()), 0);

        NextAttempt second = times.after(stored, TriggerOutcome.SUCCEEDED, first.at(), first.at())
                .next();

        assertThat(first.at()).isEqualTo("2030-01-01T03:00:00Z");
        assertThat(Objects.requireNonNull(second).at()).isEqualTo("2030-01-02T03:00:00Z");
    }
}
