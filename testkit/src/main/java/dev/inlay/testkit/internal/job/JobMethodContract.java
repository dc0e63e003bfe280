package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.HistoryLimits;
import dev.inlay.internal.job.control.JobEntry;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.control.JobSearch;
import dev.inlay.internal.job.control.MethodSummary;
import dev.inlay.internal.job.control.RunReport;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** What job methods can rely on with each of Inlay's schedulers: limits, retries, pauses, cancellations and the history. */
@SuppressWarnings("NullAway.Init")
public abstract class JobMethodContract extends TaskKeyContract {

    private static final JobOptions NOW = JobOptions.after(Duration.ZERO);
    private static final JobPolicy PLAIN = policy(1, Duration.ZERO, 0, null);

    private final List<String> started = new CopyOnWriteArrayList<>();
    private final Sinks.Empty<Void> released = Sinks.empty();
    private TestApplication app;
    private BlockingJobClient jobs;

    private static JobPolicy policy(int attempts, Duration backoff, int concurrency, @Nullable Duration interval) {
        return new JobPolicy(
                attempts,
                new Backoff(backoff, Duration.ofDays(1), 2),
                List.of(IllegalArgumentException.class),
                null,
                concurrency,
                interval,
                0);
    }

    @BeforeEach
    void createApplication() {
        app = new TestApplication(SHOP, scheduler, time);
        jobs = app.client(JobClient.class).blocking();
    }

    @AfterEach
    void stopApplication() {
        released.tryEmitEmpty();
        app.stop().block(LIMIT);
    }

    private void restart(Duration pause) {
        app.stop().block(LIMIT);
        restartAfter(pause);
        createApplication();
    }

    private void method(String name, JobPolicy policy, Function<JobContext, Mono<Void>> body) {
        app.add(name, Duration.ZERO, policy, job -> {
            Mono<Void> result = body.apply(job);
            started.add(job.name());
            return result;
        });
    }

    /** Starts with the method {@code mail}, and with {@code other} for {@link #runAnother}. */
    private void startWith(JobPolicy policy, Function<JobContext, Mono<Void>> body) {
        method("mail", policy, body);
        startWithoutMail();
    }

    private void startWithoutMail() {
        app.add("other", Duration.ZERO, PLAIN, job -> Mono.empty());
        app.start().block(LIMIT);
    }

    /** Lets a later job pass, so that an earlier one would have run by now. */
    private void runAnother() {
        jobs.schedule("other-1", JobOptions.after(Duration.ofMillis(20)));
        awaitEnd("other-1");
    }

    private void awaitEnd(String name) {
        until(() -> jobs.get(name) == null);
    }

    private void enqueue(int count) {
        Flux.range(0, count)
                .flatMap(i -> app.client(JobClient.class).schedule(TaskNames.of("mail", null), NOW), 64)
                .blockLast(LIMIT);
    }

    private JobMethodStatus mail() {
        return jobs.methods().get(0);
    }

    private JobStatus status(String name) {
        return Objects.requireNonNull(jobs.status(name));
    }

    @Test
    void aBacklogWaitsWithinItsLimitAndDelaysNoOtherMethod() {
        startWith(policy(1, Duration.ZERO, 2, null), job -> released.asMono());
        enqueue(100);
        until(() -> started.size() >= 2);
        runAnother();
        assertThat(mail()).isEqualTo(new JobMethodStatus("mail", false, 98, 2, null));
        assertThat(jobs.list()).isEmpty();
        assertThat(summary()).returns(98L, MethodSummary::backlog).returns(2L, MethodSummary::running);
        assertThat(summary().waitingSince()).isBeforeOrEqualTo(time.now());
        assertThat(app.client(JobInspection.class).running(10).collectList().block(LIMIT))
                .extracting(JobRun::method)
                .containsExactly("mail", "mail");

        released.tryEmitEmpty();
        until(() -> jobs.runs("mail", 1000).size() == 100 && mail().running() == 0);
        assertThat(started).hasSize(100).doesNotHaveDuplicates();
        assertThat(mail().lastSuccess()).isNotNull();
    }

    @Test
    void aBurstRunsOnceAndItsSuccessesEvictNoFailure() {
        app.client(JobRegistry.class).setHistory(new HistoryLimits(Duration.ofDays(1), 64 << 10));
        startWith(PLAIN, job -> job.name().equals("mail-bad") ? Mono.error(new IllegalStateException()) : Mono.empty());
        jobs.schedule("mail-bad", NOW);
        enqueue(2000);
        until(() -> started.size() >= 2001 && mail().running() == 0);
        assertThat(Set.copyOf(started)).hasSize(2001).hasSameSizeAs(started);
        assertThat(jobs.runs("mail", 1000)).hasSizeBetween(50, 130);
        assertThat(jobs.failedRuns("mail", 10)).extracting(JobRun::job).containsExactly("mail-bad");
    }

    @Test
    void manyRunsInProgressHideNoFailureInTheSummary() {
        app = new TestApplication(SHOP, scheduler, 20, time);
        jobs = app.client(JobClient.class).blocking();
        startWith(
                policy(3, Duration.ofHours(1), 0, null),
                job -> job.name().equals("mail-bad") ? Mono.error(new IllegalStateException()) : released.asMono());
        jobs.schedule("mail-bad", NOW);
        until(() -> summary().isRetrying());

        IntStream.range(0, 20).forEach(number -> jobs.schedule("mail-" + number, NOW));
        until(() -> summary().running() == 20);

        assertThat(summary().isRetrying()).isTrue();
        assertThat(summary().runs()).last().returns(JobRun.State.FAILED, JobRun::state);
    }

    @Test
    void theBackOffDoublesAndTheHistoryHasEachAttemptWithItsCauses() {
        startWith(
                policy(3, Duration.ofHours(1), 0, null),
                job -> Mono.error(new IllegalStateException("not sent", new IOException("no paper"))));
        jobs.schedule("mail-1", NOW);
        IntStream.of(1, 2).forEach(failures -> {
            until(() -> status("mail-1").failedAttempts() == failures
                    && status("mail-1").state() == JobStatus.State.SCHEDULED);
            assertThat(Duration.between(time.now(), status("mail-1").nextTime()).toMinutes())
                    .isBetween(46L * failures, 60L * failures);
            assertThat(summary().isRetrying()).isTrue();
            assertThat(jobs.runNow("mail-1")).isTrue();
        });
        until(() -> failed().size() == 1);
        assertThat(failed().get(0).reason())
                .isEqualTo("IllegalStateException: not sent, caused by IOException: no paper");
        assertThat(summary().isRetrying()).isFalse();

        restart(Duration.ZERO);
        startWith(PLAIN, job -> Mono.empty());
        assertThat(jobs.runs("mail-1", 10)).extracting(JobRun::attempt).containsExactly(3, 2, 1);
        assertThat(jobs.runs("mail-1", 1).get(0).failure())
                .contains("not sent", "Caused by: java.io.IOException: no paper");
        assertThat(jobs.runNow("mail-1")).isFalse();

        restart(Duration.ofDays(8));
        startWith(PLAIN, job -> Mono.empty());
        assertThat(jobs.runs("mail", 10)).isEmpty();
    }

    @Test
    void aBackOffOutlastsARestartAndAPause() {
        startWith(policy(3, Duration.ofHours(1), 0, null), job -> Mono.error(new IllegalStateException()));
        jobs.schedule("mail-1", NOW);
        until(() -> status("mail-1").failedAttempts() == 1);
        restart(Duration.ofMinutes(1));
        startWith(PLAIN, job -> Mono.empty());
        jobs.pause("mail-1");
        jobs.resume("mail-1");
        assertThat(status("mail-1").nextTime()).isAfter(time.now().plus(Duration.ofMinutes(40)));
    }

    @Test
    void aTaskThatIsNotRetriedIsKeptForARetryByHand() {
        startWith(
                policy(5, Duration.ZERO, 0, null),
                job -> started.isEmpty() ? Mono.error(new NumberFormatException()) : Mono.empty());
        enqueue(1);
        until(() -> failed().size() == 1);
        assertThat(started).hasSize(1);
        until(() -> Objects.equals(scheduler.failedTriggers().retry(null).block(LIMIT), 1));
        until(() -> mail().lastSuccess() != null);
    }

    @Test
    void theRateOutlastsARestartAndWaitingCostsNoAttempt() {
        JobPolicy hourly = policy(1, Duration.ZERO, 0, Duration.ofHours(1));
        startWith(hourly, job -> Mono.empty());
        enqueue(10);
        until(() -> started.size() == 1);
        until(() -> jobs.get(started.get(0)) == null);

        restart(Duration.ofMinutes(30));
        startWith(hourly, job -> Mono.empty());
        runAnother();
        assertThat(started).hasSize(1);

        restart(Duration.ofHours(5));
        startWith(hourly, job -> Mono.empty());
        until(() -> started.size() == 2 && mail().backlog() == 8);
        assertThat(failed()).isEmpty();
    }

    @Test
    void aPausedMethodStaysPausedAfterARestart() {
        startWith(PLAIN, job -> Mono.empty());
        jobs.pause("mail");
        enqueue(2);
        jobs.schedule("mail-1", NOW);
        restart(Duration.ZERO);
        startWith(PLAIN, job -> Mono.empty());
        until(() -> mail().backlog() == 3);
        runAnother();
        assertThat(started).isEmpty();
        assertThat(jobs.paused()).containsExactly("mail");
        assertThat(status("mail-1").state()).isEqualTo(JobStatus.State.PAUSED);

        jobs.resume("mail");
        until(() -> started.size() == 3);
        assertThatThrownBy(() -> jobs.pause("mial")).hasMessageContaining("[mail, other]");
    }

    @Test
    void aPausedJobDelaysNoOtherJobOfItsMethod() {
        startWith(PLAIN, job -> Mono.empty());
        jobs.schedule("mail-1", JobOptions.every(Duration.ofHours(1)));
        jobs.pause("mail-1");
        jobs.runNow("mail-1");
        jobs.schedule("mail-2", JobOptions.after(Duration.ofMillis(20)));
        awaitEnd("mail-2");
        assertThat(started).containsExactly("mail-2");

        jobs.resume("mail-1");
        until(() -> started.size() == 2 && status("mail-1").state() == JobStatus.State.SCHEDULED);
        assertThat(status("mail-1").nextTime()).isAfter(time.now().plus(Duration.ofMinutes(55)));
    }

    @Test
    void aJobThatIsDueAtOnceReplacesALaterOneOnlyIfItMay() {
        startWith(PLAIN, job -> Mono.empty());
        jobs.schedule("mail-1", JobOptions.after(Duration.ofDays(1)));

        assertThat(jobs.scheduleIfAbsent("mail-1", NOW, null)).isFalse();
        assertThat(status("mail-1").state()).isEqualTo(JobStatus.State.SCHEDULED);
        jobs.schedule("mail-1", NOW);

        awaitEnd("mail-1");
        assertThat(started).containsExactly("mail-1");
    }

    @Test
    void aJobThatIsCancelledBeforeItsTimeAppearsInTheHistory() {
        startWith(PLAIN, job -> Mono.empty());
        jobs.schedule("mail-1", JobOptions.after(Duration.ofDays(1)));

        assertThat(jobs.cancel("mail-1")).isTrue();
        assertThat(jobs.cancel("mail-1")).isFalse();

        assertThat(jobs.runs("mail-1", 5)).extracting(JobRun::state).containsExactly(JobRun.State.CANCELLED);
        assertThat(mail().lastSuccess()).isNull();
    }

    @Test
    void aCancellationStopsARunWithoutARetryAndKeepsASchedule() {
        startWith(policy(5, Duration.ZERO, 0, null), job -> {
            job.progress(1, 3, "page");
            job.log(Level.DEBUG, "page \"1\"\n\0東");
            return released.asMono();
        });
        jobs.schedule("mail-once", NOW);
        jobs.schedule("mail-hourly", JobOptions.every(Duration.ofHours(1)).startingAt(time.now()));
        until(() -> started.size() == 2);
        assertThat(status("mail-once").state()).isEqualTo(JobStatus.State.RUNNING);
        assertThat(jobs.runs("mail-once", 5))
                .extracting(JobRun::progress)
                .containsExactly(new JobRun.Progress(1, 3, "page"));

        until(() -> !jobs.runs("mail-once", 5).get(0).log().isEmpty());
        assertThat(jobs.cancel("mail-once")).isTrue();
        assertThat(jobs.cancel("mail-hourly")).isTrue();
        until(() -> status("mail-hourly").state() == JobStatus.State.SCHEDULED);
        assertThat(jobs.runs("mail", 5))
                .extracting(JobRun::state)
                .containsExactly(JobRun.State.CANCELLED, JobRun.State.CANCELLED);
        assertThat(jobs.runs("mail-once", 5))
                .flatExtracting(JobRun::log)
                .allMatch(line -> line.level() == Level.DEBUG)
                .extracting(JobRun.LogLine::message)
                .containsExactly("page \"1\"\n\0東");
        assertThat(jobs.status("mail-once")).isNull();
        assertThat(jobs.cancel("mail-hourly")).isFalse();
    }

    @Test
    void aJobThatIsDeletedOrPausedWhileItWaitsInTheInstanceDoesNotRun() {
        app.add("slow", Duration.ZERO, PLAIN, job -> released.asMono());
        startWith(PLAIN, job -> Mono.empty());
        IntStream.range(0, TestApplication.CAPACITY).forEach(i -> jobs.schedule("slow-" + i, NOW));
        until(() -> jobs.runs("slow", 10).size() == TestApplication.CAPACITY);
        List.of("mail-deleted", "mail-paused", "mail-kept").forEach(name -> jobs.schedule(name, NOW));
        Instant waited = time.now().plusMillis(300);
        until(() -> time.now().isAfter(waited));
        jobs.delete("mail-deleted");
        jobs.pause("mail-paused");
        Instant noticed = time.now().plusMillis(300);
        until(() -> time.now().isAfter(noticed));

        released.tryEmitEmpty();
        awaitEnd("mail-kept");
        assertThat(started).containsExactly("mail-kept");
    }

    @Test
    void jobsWaitForAnInstanceThatRunsTheirMethod() {
        app.add("mail", null, PLAIN, job -> Mono.error(new IllegalStateException()));
        startWithoutMail();
        enqueue(1);
        jobs.schedule("mail-1", NOW);
        runAnother();
        until(() -> mail().backlog() == 2);
        assertThat(jobs.runs("mail", 5)).isEmpty();

        restart(Duration.ZERO);
        startWith(PLAIN, job -> Mono.empty());
        until(() -> started.size() == 2);
    }

    @Test
    void theRunOfAnInstanceThatFellSilentIsLost() {
        JobRun run = new JobRun(
                "1",
                "mail-1",
                "mail",
                JobRun.State.RUNNING,
                1,
                time.now(),
                time.now(),
                Duration.ZERO,
                "host:1",
                null,
                null,
                List.of());
        app.client(JobRegistry.class)
                .control(
                        ControlCall.REPORT,
                        new RunReport(
                                "gone",
                                new RunReport.Active(Map.of("t", run), Map.of(), Map.of()),
                                List.of(),
                                Map.of(),
                                HistoryLimits.DEFAULT,
                                true))
                .block(LIMIT);
        restart(Duration.ofMinutes(1));
        startWith(PLAIN, job -> Mono.empty());
        assertThat(jobs.failedRuns("mail", 5)).extracting(JobRun::state).containsExactly(JobRun.State.LOST);
        runAnother();
        assertThat(jobs.failedRuns("mail", 5)).extracting(JobRun::state).containsExactly(JobRun.State.LOST);
    }

    private JobSearch.Page search(JobSearch.Kind kind, String prefix, String after, int limit) {
        return Objects.requireNonNull(app.client(JobInspection.class)
                .search(new JobSearch(kind, prefix, after, limit))
                .block(LIMIT));
    }

    private MethodSummary summary() {
        return Objects.requireNonNull(
                app.client(JobInspection.class).summary("mail").block(LIMIT));
    }

    @Test
    void aSearchPagesThroughTheNamedJobsAndThenTheTasks() {
        startWith(PLAIN, job -> Mono.empty());
        jobs.pause("mail");
        enqueue(110);
        List.of("a", "mail-1", "mail-10").forEach(name -> jobs.schedule(name, JobOptions.after(Duration.ofDays(1))));
        jobs.schedule("z", JobOptions.every(Duration.ofDays(1)));

        JobSearch.Page first = search(JobSearch.Kind.ALL, "", "", 3);
        JobSearch.Page second = search(JobSearch.Kind.ALL, "", first.next(), 100);
        JobSearch.Page third = search(JobSearch.Kind.ALL, "", second.next(), 100);

        assertThat(Stream.of(first, second, third)
                        .flatMap(page -> page.jobs().stream())
                        .map(JobEntry::name))
                .startsWith("a", "mail-1", "mail-10", "z")
                .hasSize(114)
                .doesNotHaveDuplicates();
        assertThat(third.next()).isEmpty();
        assertThat(first.jobs())
                .extracting(JobEntry::state)
                .startsWith(JobStatus.State.SCHEDULED, JobStatus.State.PAUSED);
        assertThat(search(JobSearch.Kind.ALL, "mail-1", "", 5).jobs())
                .extracting(JobEntry::name)
                .containsExactly("mail-1", "mail-10");
        assertThat(search(JobSearch.Kind.ALL, "mail:", "", 5).jobs()).hasSize(5);
        assertThat(search(JobSearch.Kind.NAMED, "", "", 5).jobs()).hasSize(4);
        assertThat(search(JobSearch.Kind.RECURRING, "", "", 5).jobs())
                .extracting(JobEntry::name)
                .containsExactly("z");
        assertThatThrownBy(() -> search(JobSearch.Kind.ALL, "a\0", "", 5)).hasMessageContaining("no control character");
    }

    @Test
    void cancellingARunEndsItsJobButNotOneThatHasReplacedIt() {
        JobInspection inspection = app.client(JobInspection.class);
        startWith(policy(3, Duration.ZERO, 0, null), job -> released.asMono());
        jobs.schedule("mail-1", NOW);
        jobs.schedule("mail-2", NOW);
        until(() -> started.size() == 2);
        jobs.schedule("mail-2", JobOptions.after(Duration.ofDays(1)));

        assertThat(inspection
                        .running(10)
                        .concatMap(run -> inspection.cancelRun(run.id()))
                        .collectList()
                        .block(LIMIT))
                .containsExactly(true, true);

        awaitEnd("mail-1");
        until(() -> mail().running() == 0);
        assertThat(jobs.runs("mail", 10))
                .extracting(JobRun::state)
                .containsExactly(JobRun.State.CANCELLED, JobRun.State.CANCELLED);
        assertThat(status("mail-2").state()).isEqualTo(JobStatus.State.SCHEDULED);
        assertThat(failed()).isEmpty();
        assertThat(inspection.cancelRun(jobs.runs("mail", 1).get(0).id()).block(LIMIT))
                .isFalse();
    }

    @Test
    void aJobThatIsScheduledAgainOrRetriedWaitsForItsRunAndDelaysNoOtherJob() {
        startWith(PLAIN, job -> started.isEmpty() ? Mono.error(new IllegalStateException()) : released.asMono());
        jobs.schedule("mail-1", NOW);
        until(() -> !failed().isEmpty());
        jobs.schedule("mail-1", NOW);
        until(() -> started.size() == 2);

        jobs.delete("mail-1");
        for (int i = 0; i < 2 * TestApplication.CAPACITY; i++) {
            jobs.schedule("mail-1", NOW);
        }
        scheduler.failedTriggers().retry(null).block(LIMIT);
        jobs.schedule("mail-2", NOW);
        until(() -> started.contains("mail-2"));
        runAnother();
        assertThat(started).containsExactly("mail-1", "mail-1", "mail-2");

        released.tryEmitEmpty();
        until(() -> started.size() == 5);
        awaitEnd("mail-1");
    }

    @Test
    void aJobThatIsPausedWhileItWaitsForItsEarlierRunDoesNotStart() {
        startWith(PLAIN, job -> released.asMono());
        jobs.schedule("mail-1", NOW);
        until(() -> started.size() == 1);
        jobs.schedule("mail-1", NOW);
        runAnother();

        jobs.pause("mail");
        released.tryEmitEmpty();
        until(() -> mail().running() == 0);
        runAnother();
        assertThat(started).hasSize(1);

        jobs.resume("mail");
        until(() -> started.size() == 2);
    }
}
