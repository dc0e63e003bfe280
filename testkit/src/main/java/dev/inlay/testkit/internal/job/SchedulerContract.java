package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNotFoundException;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** What an application can rely on, whether it keeps its jobs itself, or a cluster or the control plane does. */
@SuppressWarnings("NullAway.Init")
public abstract class SchedulerContract {

    protected static final AppIdentity SHOP = new AppIdentity("shop", "");
    protected static final Duration LIMIT = Duration.ofSeconds(60);

    private static final JobKey REPORT = new JobKey(JobTarget.APPLICATION, "report");
    private static final JobKey EXPIRE = new JobKey(JobTarget.actor("Cart", "42"), "expire");
    private static final JobData DATA = new JobData("text", new byte[] {1, 2});
    private static final FailurePolicy DROP = new FailurePolicy.Drop();
    private static final FailurePolicy TWO_RETRIES = new FailurePolicy.Constant(Duration.ofMillis(1), 2);
    private static final Mono<Void> FAILURE = Mono.error(new IllegalStateException("out of\npaper"));

    private final SkippingClock clock = new SkippingClock();
    protected final TimeSource time = TimeSource.of(clock);

    private final List<DueJob> received = new CopyOnWriteArrayList<>();
    private volatile Mono<Void> response = Mono.empty();
    JobScheduler scheduler;

    /** Starts a scheduler with what the previous one has stored. */
    protected abstract JobScheduler start();

    /** Stops what {@link #start} has started apart from its result. */
    protected abstract void stop();

    /** Stores a job of the application without any check, as another release may have. The scheduler is stopped. */
    protected abstract void store(JobSpec job, Instant due) throws SQLException;

    @BeforeEach
    void open() {
        scheduler = start();
    }

    @AfterEach
    void close() {
        scheduler.close().block(LIMIT);
        stop();
    }

    void restartAfter(Duration pause) {
        close();
        clock.skipped = clock.skipped.plus(pause);
        open();
    }

    private void deliver() {
        JobHandler handler = job -> {
            Mono<Void> current = response;
            received.add(job);
            return current;
        };
        scheduler.startJobs(handler);
        scheduler.deliverReminders(Set.of("Cart"), handler);
    }

    private static JobSpec once(JobKey key, @Nullable FailurePolicy policy) {
        return new JobSpec(key, null, "0s", null, null, DATA, policy);
    }

    private void schedule(JobSpec job) {
        scheduler.schedule(job, false).block(LIMIT);
    }

    private boolean exists(JobKey key) {
        return scheduler.get(key).blockOptional(LIMIT).isPresent();
    }

    private long triggersOf(JobKey key) {
        return received.stream().filter(job -> job.key().equals(key)).count();
    }

    private FailedTriggers.Page failed(int limit) {
        return Objects.requireNonNull(scheduler.failedTriggers().list(limit).block(LIMIT));
    }

    List<FailedTrigger> failed() {
        return failed(10).triggers();
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5)).atMost(LIMIT).until(condition);
    }

    /** Lets a job use up its attempts. */
    private FailedTrigger fail(JobSpec job) {
        response = FAILURE;
        int before = failed(1).total();
        deliver();
        schedule(job);
        until(() -> failed(1).total() > before && !exists(job.key()));
        response = Mono.empty();
        return failed().stream()
                .filter(trigger -> trigger.key().equals(job.key()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void jobsAndRemindersAreTriggeredAsOftenAsRequestedAndThenEnd() {
        deliver();
        schedule(once(EXPIRE, null));
        schedule(new JobSpec(REPORT, "@every 10ms", null, null, 3, DATA, null));

        until(() -> !exists(REPORT) && !exists(EXPIRE));

        DueJob report = new DueJob(REPORT, DATA);
        assertThat(received).containsExactlyInAnyOrder(new DueJob(EXPIRE, DATA), report, report, report);
        assertThat(failed()).isEmpty();
    }

    @Test
    void aJobIsReplacedOnlyOnRequest() {
        JobSpec later = new JobSpec(REPORT, null, "1h", null, null, DATA, DROP);
        schedule(once(REPORT, DROP));

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> schedule(later))
                .matches(error -> error.reason() == JobSchedulerException.Reason.EXISTS);
        scheduler.schedule(later, true).block(LIMIT);

        assertThat(scheduler.get(REPORT).block(LIMIT)).isEqualTo(later);
    }

    @Test
    void dueTimesThatPassedWhileNothingRanAreOneTrigger() {
        schedule(new JobSpec(REPORT, "@every 1h", null, null, null, DATA, null));
        restartAfter(Duration.ofMinutes(10 * 60 + 30));

        deliver();
        until(() -> triggersOf(REPORT) > 0);
        schedule(new JobSpec(EXPIRE, null, "50ms", null, null, DATA, null));
        until(() -> !exists(EXPIRE));

        assertThat(triggersOf(REPORT)).isEqualTo(1);
    }

    @Test
    void anEditOfADeclaredScheduleKeepsItsProgress() {
        Instant hourly = declare("@every 1h");

        assertThat(declare("@every 3h")).isEqualTo(hourly.plus(Duration.ofHours(2)));
        assertThat(exists(new JobKey(JobTarget.APPLICATION, ReservedJobs.DORMANT_PREFIX + REPORT.name())))
                .isFalse();
    }

    /** Starts and stops an instance with this schedule, and returns the next due time. */
    private Instant declare(String schedule) {
        DeclaredJobs instance = new DeclaredJobs(scheduler, time);
        instance.start(Map.of(REPORT.name(), schedule)).block(LIMIT);
        instance.stop();
        JobControl control = Objects.requireNonNull(scheduler.extension(JobControl.class));
        return Objects.requireNonNull(
                        control.call(ControlCall.POSITION, REPORT.name()).block(LIMIT))
                .due();
    }

    @Test
    void anUnreachableApplicationUsesUpNoAttempts() {
        response = Mono.error(new UndeliveredException(new ConnectException("Connection refused")));
        deliver();
        schedule(once(REPORT, DROP));
        schedule(once(EXPIRE, DROP));
        until(() -> triggersOf(REPORT) > 0 && triggersOf(EXPIRE) > 0);

        response = Mono.empty();
        until(() -> !exists(REPORT) && !exists(EXPIRE));

        assertThat(triggersOf(REPORT)).isGreaterThan(1);
        assertThat(triggersOf(EXPIRE)).isGreaterThan(1);
        assertThat(failed()).isEmpty();
    }

    @Test
    void aDeclinedTriggerWaitsForAnHourAndThenFails() {
        response = Mono.error(UndeliveredException.declined("no method"));
        deliver();
        schedule(once(REPORT, DROP));
        until(() -> triggersOf(REPORT) > 2);
        assertThat(failed()).isEmpty();

        clock.skipped = clock.skipped.plus(Duration.ofHours(1));
        until(() -> !failed().isEmpty());

        assertThat(failed())
                .singleElement()
                .returns(1, FailedTrigger::attempts)
                .returns("no method", FailedTrigger::reason);
    }

    @Test
    void status_404_of_the_only_instance_makes_a_failed_trigger_without_a_retry() {
        response = Mono.error(new JobNotFoundException());
        deliver();
        schedule(once(REPORT, TWO_RETRIES));

        until(() -> !exists(REPORT));

        assertThat(received).hasSize(1);
        until(() -> failed().size() == 1);
        assertThat(failed().getFirst().reason()).contains("status 404");
    }

    @Test
    void aTriggerWhoseAttemptsAreUsedUpIsKeptAcrossARestart() {
        Instant before = time.now();
        FailedTrigger trigger = fail(once(EXPIRE, TWO_RETRIES));

        assertThat(received).hasSize(3);
        assertThat(trigger)
                .isEqualTo(new FailedTrigger(
                        trigger.id(), EXPIRE, trigger.due(), trigger.failed(), 3, "out of paper", 2, DATA));
        assertThat(trigger.id()).matches("[0-9a-f]{16}");
        assertThat(trigger.due()).isBetween(before, trigger.failed());
        restartAfter(Duration.ZERO);
        assertThat(failed()).containsExactly(trigger);
    }

    @Test
    void aFailedTriggerNeitherHoldsTheNameOfItsJobNorTouchesTheNextOne() {
        FailedTrigger trigger = fail(once(REPORT, DROP));
        assertThat(scheduler.list(JobTarget.APPLICATION).collectList().block(LIMIT))
                .isEmpty();
        JobSpec next = new JobSpec(REPORT, null, "1h", null, null, JobData.NONE, DROP);
        schedule(next);
        Sinks.Empty<Void> end = Sinks.empty();
        response = end.asMono();

        assertThat(scheduler.failedTriggers().retry(trigger.id()).block(LIMIT)).isEqualTo(1);
        until(() -> received.size() == 2);
        assertThat(scheduler.list(JobTarget.APPLICATION).collectList().block(LIMIT))
                .containsExactly(next);
        end.tryEmitEmpty();
        scheduler.stopJobs().block(LIMIT);

        assertThat(received).containsExactly(new DueJob(REPORT, DATA), new DueJob(REPORT, DATA, true));
        assertThat(failed()).isEmpty();
        assertThat(scheduler.get(REPORT).block(LIMIT)).isEqualTo(next);
    }

    @Test
    void aRetryHasNewAttemptsAndReturnsIfTheyFail() {
        FailedTrigger trigger = fail(once(REPORT, TWO_RETRIES));
        response = Mono.error(new IllegalStateException("out of ink"));

        scheduler.failedTriggers().retry(null).block(LIMIT);
        until(() -> !failed().isEmpty());

        assertThat(received).hasSize(6);
        assertThat(failed())
                .singleElement()
                .returns(trigger.id(), FailedTrigger::id)
                .returns(trigger.due(), FailedTrigger::due)
                .returns(3, FailedTrigger::attempts)
                .returns("out of ink", FailedTrigger::reason);
    }

    @Test
    void aRetrySurvivesARestart() {
        fail(once(REPORT, DROP));
        restartAfter(Duration.ZERO);
        assertThat(scheduler.failedTriggers().retry(null).block(LIMIT)).isEqualTo(1);

        restartAfter(Duration.ZERO);
        deliver();

        until(() -> received.size() == 2);
        assertThat(received).containsExactly(new DueJob(REPORT, DATA), new DueJob(REPORT, DATA, true));
    }

    @Test
    void failedTriggersAreListedNewestFirstAndDiscarded() {
        FailedTrigger first = fail(once(REPORT, DROP));
        JobData large = new JobData("text", new byte[FailedTrigger.MAX_LISTED_DATA + 1]);
        FailedTrigger second = fail(new JobSpec(EXPIRE, null, "1ms", null, null, large, DROP));
        FailedTriggers triggers = scheduler.failedTriggers();

        assertThat(second)
                .returns(large.value().length, FailedTrigger::dataBytes)
                .returns(JobData.NONE, FailedTrigger::data);
        assertThat(failed(1)).isEqualTo(new FailedTriggers.Page(2, List.of(second)));
        assertThat(triggers.discard("%\0").block(LIMIT)).isZero();
        assertThat(triggers.retry("0123456789abcdef").block(LIMIT)).isZero();
        assertThat(triggers.discard(second.id()).block(LIMIT)).isEqualTo(1);
        assertThat(failed()).containsExactly(first);
        assertThat(triggers.discard(null).block(LIMIT)).isEqualTo(1);
        restartAfter(Duration.ZERO);
        assertThat(failed()).isEmpty();
    }

    @Test
    void aRepeatingJobGoesOnAndKeepsItsLatestFailedTrigger() {
        FailedTrigger trigger = fail(new JobSpec(REPORT, "@every 10ms", null, null, 3, DATA, DROP));

        assertThat(received).hasSize(3);
        assertThat(failed()).extracting(FailedTrigger::id).containsExactly(trigger.id());
    }

    @Test
    void aNewFailureOfARepeatingJobIsKeptBesideAPendingRetry() {
        Sinks.Empty<Void> second = Sinks.empty();
        Sinks.Empty<Void> retry = Sinks.empty();
        scheduler.startJobs(job -> {
            received.add(job);
            if (job.isRetry()) {
                return retry.asMono();
            }
            return received.size() == 1 ? FAILURE : second.asMono();
        });
        schedule(new JobSpec(REPORT, "@every 10ms", null, null, 2, DATA, DROP));
        until(() -> received.size() == 2 && failed().size() == 1);
        String id = failed().get(0).id();
        assertThat(scheduler.failedTriggers().retry(id).block(LIMIT)).isEqualTo(1);
        until(() -> received.size() == 3);

        second.tryEmitError(new IllegalStateException("second"));
        until(() -> !failed().isEmpty());
        assertThat(failed()).extracting(FailedTrigger::id).doesNotContain(id);
        retry.tryEmitError(new IllegalStateException("retry"));

        until(() -> failed().size() == 2);
        assertThat(failed()).extracting(FailedTrigger::reason).containsExactlyInAnyOrder("second", "retry");
    }

    @Test
    void aFailedTriggerIsKeptWithoutARetention() {
        FailedTrigger trigger = fail(once(REPORT, DROP));

        restartAfter(Duration.ofDays(3650));

        assertThat(failed()).containsExactly(trigger);
    }

    @Test
    void storedJobsThatCannotBeComputedStopNoOthers() throws SQLException {
        JobKey ancient = new JobKey(JobTarget.APPLICATION, "ancient");
        JobKey distant = new JobKey(JobTarget.APPLICATION, "distant");
        JobKey unknown = new JobKey(JobTarget.APPLICATION, "unknown");
        close();
        Instant now = time.now();
        for (JobSpec job : List.of(
                new JobSpec(ancient, "@every 876000h", "0001-01-01T00:00:00Z", null, null, DATA, null),
                new JobSpec(distant, null, "9999-12-31T23:59:59Z", null, null, DATA, null),
                new JobSpec(unknown, "@whenever", now.toString(), null, null, DATA, null))) {
            store(job, Instant.parse(Objects.requireNonNull(job.dueTime())));
        }
        open();

        deliver();
        until(() -> triggersOf(ancient) > 0 && triggersOf(unknown) > 0);
        schedule(new JobSpec(REPORT, null, "50ms", null, null, DATA, null));
        until(() -> !exists(REPORT));
        assertThat(received).extracting(DueJob::key).containsExactlyInAnyOrder(ancient, unknown, REPORT);

        restartAfter(Duration.ZERO);
        deliver();
        schedule(once(EXPIRE, null));
        until(() -> triggersOf(EXPIRE) > 0);
        assertThat(List.of(ancient, distant, unknown)).allMatch(this::exists);
    }

    /** The real time, and what has been skipped between a stop and a start. */
    private static final class SkippingClock implements Scheduler {

        private volatile Duration skipped = Duration.ZERO;

        @Override
        public long now(TimeUnit unit) {
            return unit.convert(
                    Duration.between(Instant.EPOCH, TimeSource.system().now()).plus(skipped));
        }

        @Override
        public Disposable schedule(Runnable task) {
            return Schedulers.single().schedule(task);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return Schedulers.single().schedule(task, delay, unit);
        }

        @Override
        public Worker createWorker() {
            return Schedulers.single().createWorker();
        }
    }
}
