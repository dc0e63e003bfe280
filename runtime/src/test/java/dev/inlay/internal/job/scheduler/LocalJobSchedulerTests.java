package dev.inlay.internal.job.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.job.store.local.JobStorage;
import dev.inlay.internal.job.store.local.StoredJob;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class LocalJobSchedulerTests {

    private static final JobData DATA = new JobData("", new byte[] {1, 2});

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final MemoryStorage storage = new MemoryStorage();
    private LocalJobScheduler scheduler = new LocalJobScheduler(storage, time, ZoneOffset.UTC);

    /** The triggers with the second in which they came. */
    private final List<String> triggers = new ArrayList<>();

    private Mono<Void> response = Mono.empty();

    private final JobHandler handler = job -> Mono.defer(() -> {
        triggers.add(seconds() + " " + job.key().name());
        return response;
    });

    private long seconds() {
        return time.now().getEpochSecond();
    }

    @Test
    void aJobIsTriggeredOnceAtItsDueTimeWithItsData() {
        List<DueJob> received = new ArrayList<>();
        scheduler.startJobs(job -> {
            received.add(job);
            return Mono.empty();
        });
        schedule("once", null, "90s");

        advance(89);
        assertThat(received).isEmpty();
        advance(1000);
        assertThat(received).containsExactly(new DueJob(application("once"), DATA));
        assertThat(get("once")).isNull();
        assertThat(storage.jobs).isEmpty();
    }

    @Test
    void theFirstAndTheLastYearDoNotStopOtherJobsAlsoAfterARestart() {
        schedule("ancient", null, "0001-01-01T00:00:00Z");
        schedule("far", null, "9999-12-31T23:59:59Z");
        schedule("soon", null, "10s");
        scheduler.close().block();
        scheduler = new LocalJobScheduler(storage, time, ZoneOffset.UTC);
        scheduler.startJobs(handler);

        advance(100);

        assertThat(triggers).containsExactly("0 ancient", "10 soon");
        assertThat(get("far")).isNotNull();
    }

    @Test
    void aNegativePeriodIsRejected() {
        assertThatThrownBy(() -> schedule("backwards", "@every -1h", null)).hasMessageContaining("at least 1ms");
    }

    @Test
    void jobsAreTriggeredInTheOrderOfTheirDueTimes() {
        scheduler.startJobs(handler);
        schedule("third", null, "30s");
        schedule("first", null, "10s");
        schedule("repeated", "@every 20s", null);

        advance(45);

        assertThat(triggers).containsExactly("10 first", "20 repeated", "30 third", "40 repeated");
    }

    @Test
    void aJobThatIsDueWhileNobodyCanBeCalledIsTriggeredOnceAfterwards() {
        schedule("repeated", "@every 10s", null);
        advance(3605);
        scheduler.startJobs(handler);
        advance(0);
        assertThat(triggers).containsExactly("3605 repeated");

        advance(20);
        assertThat(triggers).containsExactly("3605 repeated", "3610 repeated", "3620 repeated");
    }

    @Test
    void jobsContinueAfterARestart() {
        scheduler.startJobs(handler);
        scheduler.schedule(job("limited", "@every 10s", null, 3), false).block();
        schedule("once", null, "15s");
        advance(12);

        scheduler.close().block();
        advance(100);
        scheduler = new LocalJobScheduler(storage, time, ZoneOffset.UTC);
        scheduler.startJobs(handler);
        advance(100);

        assertThat(triggers).containsExactly("10 limited", "112 once", "112 limited", "120 limited");
        assertThat(storage.jobs).isEmpty();
    }

    @Test
    void aFailedTriggerIsRepeatedThreeTimesByDefault() {
        scheduler.startJobs(handler);
        response = Mono.error(new IllegalStateException("not now"));
        schedule("repeated", "@every 10s", null);

        advance(19);
        assertThat(triggers).containsExactly("10 repeated", "11 repeated", "12 repeated", "13 repeated");

        response = Mono.empty();
        advance(11);
        assertThat(triggers.subList(4, triggers.size())).containsExactly("20 repeated", "30 repeated");
    }

    @Test
    void theFailurePolicyDecidesAboutRetries() {
        scheduler.startJobs(handler);
        response = Mono.error(new IllegalStateException("not now"));
        schedule(withPolicy("dropped", new FailurePolicy.Drop()));
        schedule(withPolicy("patient", new FailurePolicy.Constant(Duration.ofMinutes(1), null)));

        advance(130);

        assertThat(triggers).containsExactly("10 dropped", "10 patient", "70 patient", "130 patient");
        assertThat(storage.jobs.keySet()).containsExactly(application("patient"));
    }

    private static JobSpec withPolicy(String name, FailurePolicy policy) {
        return new JobSpec(application(name), null, "10s", null, null, DATA, policy);
    }

    @Test
    void aJobReplacesAnotherOneOnlyIfAskedTo() {
        scheduler.startJobs(handler);
        schedule("job", null, "10s");

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() ->
                        scheduler.schedule(job("job", null, "20s", null), false).block())
                .matches(error -> error.reason() == Reason.EXISTS)
                .withMessageContaining("job already exists: job");
        scheduler.schedule(job("job", null, "20s", null), true).block();
        advance(60);

        assertThat(triggers).containsExactly("20 job");
    }

    @Test
    void aDeletedJobIsNotTriggered() {
        scheduler.startJobs(handler);
        schedule("deleted", null, "10s");
        schedule("order-1", null, "10s");
        schedule("order-2", null, "10s");
        schedule("other", null, "10s");

        scheduler.delete(application("deleted")).block();
        scheduler.delete(application("unknown")).block();
        scheduler.deleteAll(JobTarget.APPLICATION, "order-").block();
        advance(60);

        assertThat(triggers).containsExactly("10 other");
        assertThat(storage.jobs).isEmpty();
    }

    @Test
    void aJobThatIsDeletedDuringItsTriggerStaysDeleted() {
        Sinks.Empty<Void> end = Sinks.empty();
        response = end.asMono();
        scheduler.startJobs(handler);
        schedule("repeated", "@every 10s", null);
        advance(10);

        scheduler.delete(application("repeated")).block();
        end.tryEmitEmpty();
        advance(60);

        assertThat(triggers).containsExactly("10 repeated");
        assertThat(storage.jobs).isEmpty();
    }

    @Test
    void aJobIsNotTriggeredAgainBeforeItsPreviousTriggerHasEnded() {
        Sinks.Empty<Void> end = Sinks.empty();
        response = end.asMono();
        scheduler.startJobs(handler);
        schedule("slow", "@every 10s", null);
        advance(45);
        assertThat(triggers).containsExactly("10 slow");

        response = Mono.empty();
        end.tryEmitEmpty();
        advance(10);
        assertThat(triggers).containsExactly("10 slow", "45 slow", "50 slow");
    }

    @Test
    void stoppingWaitsForTriggersInProgressAndKeepsTheOthers() {
        Sinks.Empty<Void> end = Sinks.empty();
        response = end.asMono();
        scheduler.startJobs(handler);
        schedule("early", null, "10s");
        schedule("late", null, "20s");
        advance(10);

        boolean[] stopped = new boolean[1];
        scheduler.stopJobs().subscribe(null, null, () -> stopped[0] = true);
        advance(50);
        assertThat(stopped[0]).isFalse();
        end.tryEmitEmpty();
        assertThat(stopped[0]).isTrue();
        assertThat(triggers).containsExactly("10 early");

        scheduler.startJobs(handler);
        advance(0);
        assertThat(triggers).containsExactly("10 early", "60 late");
    }

    @Test
    void remindersAreDeliveredForTheGivenActorTypes() {
        scheduler.startJobs(job -> Mono.error(new AssertionError("a reminder is no job of the application")));
        schedule(reminder("Cart", "1", "expire"));
        schedule(reminder("Order", "1", "remind"));
        scheduler.deliverReminders(Set.of("Cart"), handler);
        advance(20);
        assertThat(triggers).containsExactly("10 expire");

        scheduler.deliverReminders(Set.of("Cart", "Order"), handler);
        advance(0);
        assertThat(triggers).containsExactly("10 expire", "20 remind");
    }

    @Test
    void remindersAreFoundByActorAndByType() {
        schedule(reminder("Cart", "1", "a"));
        schedule(reminder("Cart", "1", "b"));
        schedule(reminder("Cart", "12", "a"));
        schedule(reminder("CartItem", "1", "a"));
        schedule("a", null, "1h");

        assertThat(names(JobTarget.actor("Cart", "1"))).containsExactly("a", "b");
        assertThat(names(JobTarget.actor("Cart", ""))).containsExactly("a", "b", "a");
        assertThat(names(JobTarget.APPLICATION)).containsExactly("a");

        scheduler.deleteAll(JobTarget.actor("Cart", ""), "").block();
        assertThat(names(JobTarget.actor("Cart", ""))).isEmpty();
        assertThat(names(JobTarget.actor("CartItem", ""))).containsExactly("a");
    }

    private static JobSpec reminder(String type, String id, String name) {
        return new JobSpec(new JobKey(JobTarget.actor(type, id), name), null, "10s", null, null, DATA, null);
    }

    private List<String> names(JobTarget target) {
        List<String> names = scheduler
                .list(target)
                .map(job -> job.key().name())
                .collectList()
                .block();
        return names == null ? List.of() : names;
    }

    @Test
    void invalidJobsAreRejected() {
        assertInvalid(job("a/b", null, "1s", null), "a/b");
        assertInvalid(job("job", null, null, null), "a schedule or a due time");
        assertInvalid(job("job", "* * *", null, null), "'* * *' is not a valid schedule");
        assertThat(storage.jobs).isEmpty();
    }

    private void assertInvalid(JobSpec job, String reason) {
        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> scheduler.schedule(job, false).block())
                .matches(error -> error.reason() == Reason.INVALID)
                .withMessageContaining(reason);
    }

    @Test
    void aJobThatCannotBeStoredIsNotScheduled() {
        scheduler.startJobs(handler);
        schedule("job", null, "10s");
        storage.failure = new IllegalStateException("disk full");

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> schedule("new", null, "10s"))
                .withMessageContaining("disk full");
        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() ->
                        scheduler.schedule(job("job", null, "30s", null), true).block());
        storage.failure = null;
        advance(60);

        assertThat(triggers).containsExactly("10 job");
    }

    @Test
    void aJobIsTriggeredAlsoIfItsCallerHasNotWaitedUntilItWasStored() {
        scheduler.startJobs(handler);
        Sinks.Empty<Void> stored = Sinks.empty();
        storage.delay = stored.asMono();
        scheduler.schedule(job("job", null, "10s", null), false).subscribe().dispose();
        stored.tryEmitEmpty();
        advance(20);
        assertThat(triggers).containsExactly("10 job");
    }

    @Test
    void jobsGoOnWhileTheirProgressCannotBeStored() {
        scheduler.startJobs(handler);
        schedule("repeated", "@every 10s", null);
        storage.failure = new IllegalStateException("disk full");

        advance(30);

        assertThat(triggers).containsExactly("10 repeated", "20 repeated", "30 repeated");
    }

    @Test
    void jobsAreLoadedWhenTheStorageIsReady() {
        schedule("job", null, "10s");
        scheduler.close().block();
        storage.failure = new IllegalStateException("starting");
        scheduler = new LocalJobScheduler(storage, time, ZoneOffset.UTC);
        scheduler.startJobs(handler);
        advance(20);
        assertThat(triggers).isEmpty();

        storage.failure = null;
        advance(60);
        assertThat(triggers).hasSize(1);
    }

    @Test
    void manyJobsThatWaitNeedOneTimer() {
        scheduler.startJobs(handler);
        schedule("job0", "@every 1h", null);
        long tasksOfTheStart = clock.getScheduledTaskCount();
        for (int i = 1; i < 10_000; i++) {
            schedule("job" + i, "@every 1h", null);
        }
        // Cancelled timers count until their time.
        advance(60);
        assertThat(clock.getScheduledTaskCount() - tasksOfTheStart).isLessThan(5);

        advance(3600);
        assertThat(triggers).hasSize(10_000).doesNotHaveDuplicates();
    }

    @Test
    void nothingPollsAfterTheLastJob() {
        scheduler.startJobs(handler);
        schedule("once", null, "10s");
        advance(60);
        long tasks = clock.getScheduledTaskCount();

        advance(3600);

        assertThat(triggers).containsExactly("10 once");
        assertThat(clock.getScheduledTaskCount()).isEqualTo(tasks);
    }

    @Test
    void aJobWithTheLongestNameIsReturnedAsItWasScheduled() {
        JobSpec job = job("ü".repeat(512), null, "1h", null);

        schedule(job);

        assertThat(get(job.key().name())).isEqualTo(job);
    }

    @Test
    void anActorDoesNotHaveTheRemindersOfOneWhoseIdBeginsWithItsOwn() {
        schedule(reminder("Cart", "1", "own"));
        schedule(reminder("Cart", "1||2", "other"));

        assertThat(names(JobTarget.actor("Cart", "1"))).containsExactly("own");
    }

    @Test
    void aDeletionThatCouldNotBeStoredCanBeRepeated() {
        JobSpec reminder = reminder("Cart", "1", "expire");
        schedule(reminder);
        storage.failure = new IllegalStateException("disk full");
        assertThatThrownBy(() -> scheduler.delete(reminder.key()).block()).hasMessageContaining("disk full");
        storage.failure = null;

        scheduler.delete(reminder.key()).block();

        assertThat(storage.jobs).isEmpty();
    }

    @Test
    void closingWaitsUntilTheProgressOfATriggerIsStored() {
        scheduler.startJobs(handler);
        schedule("repeated", "@every 10s", null);
        Sinks.Empty<Void> stored = Sinks.empty();
        storage.delay = stored.asMono();
        advance(10);

        CompletableFuture<?> closed = scheduler.close().toFuture();

        assertThat(closed).isNotDone();
        stored.tryEmitEmpty();
        assertThat(closed).isCompleted();
        assertThat(storage.jobs.values()).singleElement().returns(1, StoredJob::triggered);
    }

    private void schedule(String name, @Nullable String schedule, @Nullable String dueTime) {
        schedule(job(name, schedule, dueTime, null));
    }

    private void schedule(JobSpec job) {
        scheduler.schedule(job, false).block();
    }

    private static JobKey application(String name) {
        return new JobKey(JobTarget.APPLICATION, name);
    }

    private static JobSpec job(
            String name, @Nullable String schedule, @Nullable String dueTime, @Nullable Integer repeats) {
        return new JobSpec(application(name), schedule, dueTime, null, repeats, DATA, null);
    }

    private @Nullable JobSpec get(String name) {
        return scheduler.get(application(name)).block();
    }

    /** Advances a little more, so that tasks run that are due at that moment. */
    private void advance(long seconds) {
        clock.advanceTimeBy(Duration.ofSeconds(seconds).plusNanos(10));
    }

    private static final class MemoryStorage implements JobStorage {

        private final Map<JobKey, StoredJob> jobs = new HashMap<>();
        private @Nullable RuntimeException failure;
        private Mono<Void> delay = Mono.empty();

        private <T> Mono<T> failing() {
            return Mono.defer(() -> failure == null ? Mono.empty() : Mono.error(failure));
        }

        @Override
        public Flux<StoredJob> load() {
            return this.<StoredJob>failing().thenMany(Flux.defer(() -> Flux.fromIterable(List.copyOf(jobs.values()))));
        }

        @Override
        public Mono<Void> save(StoredJob job) {
            return this.<Void>failing()
                    .then(delay)
                    .then(Mono.fromRunnable(() -> jobs.put(job.job().key(), job)));
        }

        @Override
        public Mono<Void> delete(JobKey key) {
            return this.<Void>failing().then(Mono.fromRunnable(() -> jobs.remove(key)));
        }
    }
}
