package dev.inlay.formats;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.StartRate;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What each fixture with the tasks of a cluster has: the queues of methods, pauses, limits and runs of an instance that was killed. */
public abstract class StoredClusterTasksKit {

    static final Duration LIMIT = Duration.ofSeconds(60);
    static final Instant CREATED = Instant.parse("2026-11-02T08:00:00Z");
    private static final String SEND = "inlay.task:Mailer.send:key.user-7";
    private static final String PRINT = "inlay.task:Mailer.print:key";

    private final Deque<Mono<Void>> closings = new ArrayDeque<>();

    /**
     * What the writer has chosen at random.
     *
     * @param retry the end of the back-off of {@code Mailer.send}
     * @param run the id of its failed run
     * @param instance where that has run
     */
    public record Failure(Instant retry, String run, String instance) {}

    protected abstract Failure failure();

    protected abstract ComponentFactory factory();

    /** Loads the fixture into its server, and returns the metadata of the store. */
    protected abstract Map<String, String> load() throws Exception;

    @AfterEach
    final void close() {
        Flux.concat(closings).blockLast(LIMIT);
    }

    @Test
    final void schedulesPausesRatesAndRunsOpenWithAllTheirFields() throws Exception {
        ManagedRuntime runtime = memberAt("2026-11-02T08:20:00Z");
        RecordedJobMethods.addTo(runtime);
        runtime.start().block(LIMIT);
        BlockingJobClient jobs = runtime.client(JobClient.class).blocking();

        assertThat(jobs.list())
                .extracting(ScheduledJob::name, job -> job.options().schedule())
                .containsExactly(
                        tuple("digest", "@spring TZ=Europe/Berlin 0 0 9 1-7 * TUE"),
                        tuple("invoice-1", null),
                        tuple("sweep", "@every 5h0m0s after each run"));
        assertThat(jobs.paused()).containsExactly("digest", "invoice-*");
        assertThat(jobs.methods()).contains(new JobMethodStatus("invoice-*", true, 1, 0, null));
        assertThat(jobs.status(SEND))
                .isEqualTo(new JobStatus(
                        SEND,
                        "Mailer.send",
                        JobStatus.State.SCHEDULED,
                        failure().retry(),
                        1));
        assertThat(runtime.client(JobRegistry.class)
                        .control(
                                ControlCall.TAKE_STARTS,
                                new StartRate("Mailer.send", Duration.ofHours(1), "test", false))
                        .block(LIMIT))
                .isEqualTo(new StartRate.Grant(0, Duration.ofMinutes(40)));
        assertThat(jobs.failedRuns(SEND, 10))
                .containsExactly(new JobRun(
                        failure().run(),
                        SEND,
                        "Mailer.send",
                        JobRun.State.FAILED,
                        1,
                        CREATED.minusMillis(500),
                        CREATED,
                        Duration.ZERO,
                        failure().instance(),
                        new JobRun.Progress(3, 10, "rendering"),
                        "java.lang.IllegalStateException: no mail server\nCaused by: java.io.IOException: connection refused",
                        List.of()));
        assertThat(jobs.runs("Mailer.print", 10))
                .extracting(JobRun::job, JobRun::state, JobRun::started)
                .containsExactlyInAnyOrder(
                        tuple(PRINT + ".done", JobRun.State.SUCCEEDED, CREATED),
                        tuple(PRINT + ".running", JobRun.State.LOST, CREATED));
    }

    @Test
    final void theJobsOfEachQueueRunWithTheirDataAndTheirContext() throws Exception {
        ManagedRuntime runtime = memberAt("2026-11-02T09:00:00Z");
        List<String> calls = RecordedJobMethods.addTo(runtime);
        BlockingJobClient jobs = runtime.client(JobClient.class).blocking();
        String tomorrow = TaskNames.of("Mailer.print", "ann@example.com");

        runtime.start()
                .then(runtime.serve(null))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);

        await().atMost(LIMIT).until(() -> calls.size() >= 4 && jobs.status(PRINT + ".later") != null);
        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "Mailer.send [7,{\"subject\":\"Welcome\",\"copies\":2}] {mdc.tenant=north}",
                        "Mailer.print [\"running\"] {mdc.tenant=north}",
                        "Mailer.print [\"waiting\"] {mdc.tenant=north}",
                        "Mailer.print [\"staged\"] {mdc.tenant=north}");
        assertThat(requireNonNull(jobs.status(tomorrow)).nextTime()).isEqualTo("2026-11-03T08:00:00Z");
        assertThat(requireNonNull(jobs.status(PRINT + ".later")).nextTime()).isEqualTo("2026-11-04T08:00:00Z");

        calls.clear();
        jobs.resume("invoice-*");
        jobs.runNow(tomorrow);
        jobs.runNow(PRINT + ".later");

        await().atMost(LIMIT).until(() -> calls.size() >= 3);
        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "invoice-* \"tea\" {mdc.tenant=north}",
                        "Mailer.print [\"tomorrow\"] {mdc.tenant=north}",
                        "Mailer.print [\"later\"] {mdc.tenant=north}");
    }

    final ManagedRuntime memberAt(String time) throws Exception {
        Map<String, String> metadata = load();
        KilledWriter.expel(factory(), metadata, "sales");
        ManagedRuntime member = new RuntimeBuilder(RuntimeOptions.of("shop")
                        .withNamespace("sales")
                        .withHostAddress("127.0.0.1")
                        .withInternalListenAddress("127.0.0.1"))
                .time(StoppedClock.at(time))
                .factories(List.of(factory()))
                .cluster(new ClusterSettings(
                        ComponentManifest.of("cluster", factory().type(), "v1", metadata, ResourceSource.of("test"))
                                .withInitTimeout(LIMIT),
                        ClusterSettings.DEFAULT_LEASE,
                        null))
                .build();
        closings.push(Mono.defer(member::stop));
        return member;
    }
}
