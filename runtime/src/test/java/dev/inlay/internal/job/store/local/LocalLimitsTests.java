package dev.inlay.internal.job.store.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.Throttle;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.net.ConnectException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The memory and the load of the local scheduler. */
class LocalLimitsTests {

    private static final int KIB = 1 << 10;
    private static final LocalLimits LIMITS = new LocalLimits(2050 * KIB, 250 * KIB, 500 * KIB, 250 * KIB);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final LocalJobScheduler scheduler = LocalJobScheduler.of(
            JobStores.inMemory(), new AppIdentity("shop", ""), TimeSource.of(clock), ZoneOffset.UTC, LIMITS);
    private final List<String> triggers = new ArrayList<>();

    private void respond(Mono<Void> response) {
        scheduler.startJobs(job -> response.doFirst(() -> triggers.add(job.key().name())));
    }

    private void schedule(String name, int bytes) {
        JobKey key = new JobKey(JobTarget.APPLICATION, name);
        scheduler
                .schedule(new JobSpec(key, null, "0s", null, null, new JobData("", new byte[bytes]), null), true)
                .block();
    }

    private void schedule(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            schedule("job" + i, bytes);
        }
    }

    private void advance(long seconds) {
        clock.advanceTimeBy(Duration.ofSeconds(seconds).plusMillis(1));
    }

    private List<String> failed() {
        return Objects.requireNonNull(scheduler.failedTriggers().list(10).block()).triggers().stream()
                .map(trigger -> trigger.key().name())
                .toList();
    }

    @Test
    void aJobIsRefusedWhileTheOthersFillTheMemory() {
        schedule(20, 100 * KIB);

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> schedule("more", 100 * KIB))
                .withMessageContainingAll("at most 2050 KiB", "a larger heap");
        assertThatExceptionOfType(JobSchedulerException.class).isThrownBy(() -> schedule("job0", 200 * KIB));
        schedule("job1", 100 * KIB);

        respond(Mono.empty());
        advance(0);
        assertThat(triggers).hasSize(20);
        schedule(20, 100 * KIB);
    }

    @Test
    void largeTriggersWaitForThoseInProgress() {
        Sinks.Empty<Void> end = Sinks.empty();
        schedule(20, 100 * KIB);
        respond(end.asMono());

        advance(60);
        assertThat(triggers).hasSize(3);
        end.tryEmitEmpty();
        advance(0);
        assertThat(triggers).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void smallTriggersPassALargeOneThatIsStuckAndThoseThatWaitForIt() {
        Sinks.Empty<Void> end = Sinks.empty();
        respond(end.asMono());
        schedule("stuck", 300 * KIB);
        schedule("large", 100 * KIB);
        advance(60);

        schedule("small", 2000);
        advance(0);
        assertThat(triggers).containsExactly("stuck", "small");

        end.tryEmitEmpty();
        advance(0);
        assertThat(triggers).containsExactly("stuck", "small", "large");
    }

    @Test
    void aListWithTooMuchDataIsRefused() {
        schedule(6, 100 * KIB);

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> scheduler.list(JobTarget.APPLICATION).blockLast())
                .withMessageContaining("at most 500 KiB");
    }

    @Test
    void a_method_whose_failed_triggers_fill_the_memory_gets_no_new_jobs() {
        respond(Mono.error(new IllegalStateException("no")));
        JobKey payout = new JobKey(JobTarget.actor("Account", "1"), "payout");
        scheduler.deliverReminders(Set.of("Account"), job -> Mono.error(new IllegalStateException("no")));
        scheduler
                .schedule(new JobSpec(payout, null, "0s", null, null, JobData.NONE, null), true)
                .block();
        advance(10);
        for (String name : List.of("a", "b")) {
            schedule(name, 200 * KIB);
            advance(10);
        }

        assertThatThrownBy(() -> schedule("c", 1)).hasMessageContaining("retry or discard them");
        scheduler
                .schedule(new JobSpec(payout, null, "1h", null, null, JobData.NONE, null), true)
                .block();
        assertThat(failed()).containsExactly("b", "a", "payout");
    }

    @Test
    void aBacklogForAnUnreachableApplicationIsNoBusyLoopAndIsDeliveredAtOnceAfterwards() {
        schedule(3000, 0);
        respond(Mono.error(new UndeliveredException(new ConnectException("Connection refused"))));
        advance(0);
        triggers.clear();

        advance(60);
        assertThat(triggers).hasSizeBetween(60, 60 * Throttle.STARTS_PER_SECOND);

        triggers.clear();
        respond(Mono.empty());
        advance(5);
        assertThat(triggers).hasSize(3000).doesNotHaveDuplicates();
        assertThat(failed()).isEmpty();
    }
}
