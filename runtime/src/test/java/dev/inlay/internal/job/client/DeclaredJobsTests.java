package dev.inlay.internal.job.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.RunQuery;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.scheduler.JobSchedulers;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.support.ScheduleSyntax;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobStatus;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Instances with different declarations share a scheduler. */
class DeclaredJobsTests {

    private static final Map<String, String> OLD =
            Map.of("same", "@daily", "changed", "@every 1h", "removed", "@hourly");
    private static final Map<String, String> NEW = Map.of("same", "@daily", "changed", "@every 2h", "added", "@weekly");

    /** The expiry of a declaration, and the round that notices it. */
    private static final Duration SETTLED = Duration.ofSeconds(75);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final SharedScheduler scheduler = new SharedScheduler();

    private DeclaredJobs start(Map<String, String> schedules) {
        DeclaredJobs instance = new DeclaredJobs(scheduler, TimeSource.of(clock));
        instance.start(schedules).block();
        return instance;
    }

    private Map<String, String> schedules() {
        Map<String, String> schedules = new TreeMap<>();
        scheduler.jobs.forEach((name, job) -> schedules.put(name, String.valueOf(job.schedule())));
        schedules.remove(ReservedJobs.REGISTRY);
        return schedules;
    }

    @Test
    void twoVersionsSideBySideDoNotRestartEachOthersJobs() {
        start(OLD);
        scheduler.changes.clear();

        start(NEW);
        clock.advanceTimeBy(Duration.ofMinutes(10));

        assertThat(scheduler.changes).containsExactlyInAnyOrder("delete changed", "schedule changed", "schedule added");
        assertThat(schedules()).containsAllEntriesOf(NEW).containsKey("removed");
    }

    @Test
    void theNewVersionHasItsSchedulesAlsoIfAnOldInstanceWasTheLastToStart() {
        start(OLD).stop();
        start(NEW);
        DeclaredJobs restarted = start(OLD);
        clock.advanceTimeBy(Duration.ofMinutes(5));
        assertThat(schedules()).containsKeys("added", "removed");

        restarted.stop();
        clock.advanceTimeBy(SETTLED);

        assertThat(schedules()).isEqualTo(NEW);
        assertThat(scheduler.changes).containsOnlyOnce("schedule same", "schedule added");
    }

    @Test
    void aJobWithoutAMethodWaitsWhileTheDeclarationsAreOfANewerFormat() {
        DeclaredJobs instance = start(Map.of());
        JobData newer = new JobData("", "{\"version\":99}".getBytes(StandardCharsets.UTF_8));
        JobKey registry = new JobKey(JobTarget.APPLICATION, ReservedJobs.REGISTRY);
        scheduler.jobs.put(ReservedJobs.REGISTRY, new JobSpec(registry, null, null, null, null, newer, null));
        DueJob due = new DueJob(new JobKey(JobTarget.APPLICATION, "added"), JobData.NONE);

        assertThatExceptionOfType(NewerFormatException.class)
                .isThrownBy(() -> instance.isDeclaredElsewhere(due).block());
    }

    @Test
    void aDeploymentThatIsAbortedLeavesTheOldSchedulesWithoutARestart() {
        start(OLD);
        start(NEW).stop();

        clock.advanceTimeBy(SETTLED);

        assertThat(schedules()).isEqualTo(OLD);
        assertThat(scheduler.changes).containsOnlyOnce("schedule removed");
    }

    @Test
    void aLongDowntimeRestartsNoJob() {
        start(OLD).stop();
        scheduler.changes.clear();
        clock.advanceTimeBy(Duration.ofDays(3));

        start(OLD);

        assertThat(scheduler.changes).isEmpty();
    }

    @Test
    void aVersionWithoutDeclarationsDeletesOnlyDeclaredJobsAndThenLeavesTheSchedulerAlone() {
        start(OLD).stop();
        put("manual", "@daily", JobData.NONE);
        put("removed", "@monthly", JobData.NONE);

        start(Map.of());
        clock.advanceTimeBy(SETTLED);
        int calls = scheduler.calls;
        clock.advanceTimeBy(Duration.ofHours(1));

        assertThat(scheduler.jobs).containsOnlyKeys("manual", "removed");
        assertThat(scheduler.calls).isEqualTo(calls);
    }

    @Test
    void aJobIsNotLeftBehindWhereverAnInstanceFails() {
        for (int failing = 1; failing < 14; failing++) {
            scheduler.jobs.clear();
            start(OLD).stop();
            clock.advanceTimeBy(SETTLED);
            int last = scheduler.calls + failing;
            scheduler.fails = call -> call >= last;
            start(NEW).stop();
            scheduler.fails = call -> false;
            clock.advanceTimeBy(SETTLED);

            start(Map.of());

            assertThat(scheduler.jobs).as("after a failure of call %d", failing).isEmpty();
        }
    }

    @Test
    void aSchedulerThatIsUnavailableAtTheStartGetsTheJobsLater() {
        start(OLD);
        scheduler.fails = call -> true;
        start(NEW);
        scheduler.fails = call -> false;

        clock.advanceTimeBy(Duration.ofSeconds(15));

        assertThat(schedules()).containsAllEntriesOf(NEW);
    }

    @Test
    void declarationsOfALaterReleaseAreLeftAsTheyAre() {
        JobData later = new JobData("", "{\"version\":99}".getBytes(StandardCharsets.UTF_8));
        put(ReservedJobs.REGISTRY, "@daily", later);

        start(NEW);

        assertThat(scheduler.jobs.values()).extracting(JobSpec::data).containsExactly(later);
    }

    @Test
    void onlyAnApplicationWithDeclarationsNeedsAScheduler() {
        DeclaredJobs without = new DeclaredJobs(JobSchedulers.none(), TimeSource.of(clock));

        without.start(Map.of()).block();
        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> without.start(NEW).block());
    }

    @Test
    void anOlderSchedulerGetsWhatItUnderstandsAndTheRestAfterItsUpgrade() {
        scheduler.isOld = true;
        DeclaredJobs instance = start(Map.of(
                "delay",
                "@every 1h after each run",
                "monday",
                "@spring 0 0 9 1-7 * MON",
                "plain",
                "@spring 0 0 9 * * MON"));
        assertThat(schedules()).isEqualTo(Map.of("plain", "0 0 9 * * MON"));

        scheduler.isOld = false;
        clock.advanceTimeBy(SETTLED);
        assertThat(scheduler.changes).containsExactly("schedule plain", "schedule delay", "schedule monday");

        instance.stop();
        start(Map.of());
        clock.advanceTimeBy(SETTLED);
        assertThat(scheduler.jobs).isEmpty();
    }

    @Test
    void aJobThatAnOldInstanceHasLeftWithoutANextTimeIsScheduledAgain() {
        start(Map.of("last", "0 0 9 L * *", "delay", "@every 1h after each run"));
        scheduler.changes.clear();
        scheduler.neverDue.add("last");
        clock.advanceTimeBy(SETTLED);

        assertThat(scheduler.changes).containsExactly("schedule last");
    }

    @Test
    void aJobWithoutAScheduleIsCreatedOnceForAStart() {
        new DeclaredJobs(scheduler, TimeSource.of(clock))
                .declare(Map.of("once", JobOptions.after(Duration.ZERO), "daily", JobOptions.cron("@daily")))
                .block();
        scheduler.jobs.remove("once");
        clock.advanceTimeBy(SETTLED);

        assertThat(scheduler.changes).containsExactly("schedule daily", "schedule once");
    }

    private void put(String name, String schedule, JobData data) {
        scheduler.jobs.put(
                name, new JobSpec(new JobKey(JobTarget.APPLICATION, name), schedule, null, null, null, data, null));
    }

    /** Keeps jobs without triggering them. It tells no progress, so each change of a job would restart it. */
    private static final class SharedScheduler implements JobScheduler, JobControl {

        final Map<String, JobSpec> jobs = new TreeMap<>();
        final List<String> changes = new ArrayList<>();
        Predicate<Integer> fails = call -> false;
        int calls;
        boolean isOld;
        final Set<String> neverDue = new HashSet<>();

        @Override
        public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
            if (!operation.equals(ControlCall.STATUS)) {
                return Mono.error(new JobSchedulerException(Reason.FAILED, "unknown operation", null));
            }
            String name = Objects.requireNonNull(((RunQuery) request).job());
            Instant next = neverDue.contains(name) ? TriggerRule.NEVER : Instant.EPOCH;
            return Mono.just(new JobStatus(name, name, JobStatus.State.SCHEDULED, next, 0))
                    .cast(operation.replyType());
        }

        private Mono<Void> call() {
            return Mono.defer(() -> fails.test(++calls)
                    ? Mono.error(new JobSchedulerException(Reason.UNAVAILABLE, "no connection", null))
                    : Mono.empty());
        }

        private Mono<Void> change(String operation, JobKey key, Runnable change) {
            return call().then(Mono.fromRunnable(() -> {
                change.run();
                if (!key.name().equals(ReservedJobs.REGISTRY)) {
                    changes.add(operation + " " + key.name());
                }
            }));
        }

        @Override
        public Mono<Void> schedule(JobSpec job, boolean overwrite) {
            if (isOld && ScheduleSyntax.isExtended(String.valueOf(job.schedule()))) {
                return Mono.error(new JobSchedulerException(Reason.FAILED, "unknown syntax", null));
            }
            neverDue.remove(job.key().name());
            return change("schedule", job.key(), () -> jobs.put(job.key().name(), job));
        }

        @Override
        public Mono<JobSpec> get(JobKey key) {
            return call().then(Mono.fromSupplier(() -> jobs.get(key.name())));
        }

        @Override
        public Mono<Void> delete(JobKey key) {
            return change("delete", key, () -> jobs.remove(key.name()));
        }

        @Override
        public List<String> addresses() {
            return List.of("scheduler:50006");
        }

        @Override
        public Flux<JobSpec> list(JobTarget target) {
            throw new AssertionError("an application can have too many jobs to list them");
        }

        @Override
        public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
            throw new AssertionError("not all jobs are declared");
        }

        @Override
        public void startJobs(JobHandler handler) {}

        @Override
        public Mono<Void> stopJobs() {
            return Mono.empty();
        }

        @Override
        public void deliverReminders(Set<String> actorTypes, JobHandler handler) {}

        @Override
        public Mono<Void> close() {
            return Mono.empty();
        }
    }
}
