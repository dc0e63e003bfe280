package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.codec.TypeRef;
import dev.inlay.formats.tasks.Mailer;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.StartRate;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

/** A background task, Spring's schedules and the documents of jobs, which a runtime keeps in its state store. */
@SuppressWarnings("NullAway.Init")
class StoredTasksTests {

    private static final String FIXTURE = "/local-tasks.sql";
    private static final String NOTHING_DUE = "2026-11-02T08:20:00Z";
    private static final String METHOD = "Mailer.send";
    private static final String TASK = "inlay.task:Mailer.send:key.user-7";
    private static final String DOCUMENTS = "shop||dapr.internal.jobs-documents||";
    private static final String RATE = DOCUMENTS + "4aed8d5eea17d2f01cc4e6832464eed320958e612e61f0b84a7c0df8decbeb37";
    private static final String RUNS = DOCUMENTS + "bbcedc0e09f356b693fa419999f2c2467ddb7321ecdbcb572f40d37eb2959161";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "after-89d4ba38, 2026-11-02T08:50:42.670324373Z, 1df772e3ab40ed0c, vm:19430",
        "29c4e4d7, 2026-11-02T08:51:32.242194751Z, 4158877baa281003, vm:32416"
    })
    void theBackOffThePauseTheRateAndTheRunsOpenWithAllTheirFields(
            String release, Instant retry, String run, String instance) throws Exception {
        try (LoadedStore store = new LoadedStore(release + FIXTURE, folder, NOTHING_DUE)) {
            ManagedRuntime runtime = store.start(store.manifest());
            BlockingJobClient jobs = runtime.client(JobClient.class).blocking();

            assertThat(jobs.status(TASK)).isEqualTo(new JobStatus(TASK, METHOD, JobStatus.State.SCHEDULED, retry, 1));
            assertThat(jobs.paused()).containsExactly("digest");
            assertThat(status(jobs, "digest").state()).isEqualTo(JobStatus.State.PAUSED);
            assertThat(status(jobs, "sweep").nextTime()).isEqualTo("2026-11-02T13:00:01.250Z");
            assertThat(takeStart(runtime).block(LIMIT)).isEqualTo(new StartRate.Grant(0, Duration.ofMinutes(40)));
            assertThat(jobs.failedRuns(TASK, 10))
                    .containsExactly(new JobRun(
                            run,
                            TASK,
                            METHOD,
                            JobRun.State.FAILED,
                            1,
                            Instant.parse("2026-11-02T07:59:59.500Z"),
                            Instant.parse("2026-11-02T08:00:00Z"),
                            Duration.ofMillis(1250),
                            instance,
                            new JobRun.Progress(3, 10, "rendering"),
                            "java.lang.IllegalStateException: no mail server\nCaused by: java.io.IOException: connection refused",
                            List.of()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"after-89d4ba38", "29c4e4d7"})
    void theTaskRunsWithItsArgumentsAndItsContext(String release) throws Exception {
        try (ConfigurableApplicationContext shop =
                Mailer.start(LoadedStore.sqlite(release + FIXTURE, folder), StoppedClock.at("2026-11-02T09:00:00Z"))) {
            assertThat(shop.getBean(Mailer.class).sent)
                    .succeedsWithin(LIMIT)
                    .isEqualTo("Mail[subject=Welcome, copies=2] to 7 of north in attempt 2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"after-89d4ba38", "29c4e4d7"})
    void theSchedulesContinueWithSpringsMeaning(String release) throws Exception {
        try (LoadedStore store = new LoadedStore(release + FIXTURE, folder, "2026-11-03T08:30:00Z")) {
            ManagedRuntime runtime = store.start(store.manifest());
            JobClient client = runtime.client(JobClient.class);
            client.handle("digest", TypeRef.of(String.class), data -> Mono.empty());
            client.handle("sweep", TypeRef.of(String.class), data -> Mono.empty());
            runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
            BlockingJobClient jobs = client.blocking();

            jobs.resume("digest");

            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(status(jobs, "digest").nextTime()).isEqualTo("2026-12-01T08:00:00Z");
                assertThat(status(jobs, "sweep").nextTime()).isEqualTo("2026-11-03T13:30:00Z");
            });
        }
    }

    /** The version can be in the content of a document, or in the JSON around it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewerDocumentIsRefusedAndKept(boolean isInContent) throws Exception {
        try (LoadedStore store = new LoadedStore("29c4e4d7" + FIXTURE, folder, NOTHING_DUE)) {
            String rate = newer(store.text(RATE), isInContent);
            String runs = newer(store.text(RUNS), isInContent);
            store.replace(RATE, rate);
            store.replace(RUNS, runs);
            ManagedRuntime runtime = store.start(store.manifest());

            assertThatThrownBy(() -> takeStart(runtime).block(LIMIT))
                    .hasMessageContainingAll("format version 99", "up to 1", "cure:");
            assertThatThrownBy(() -> runtime.client(JobClient.class).blocking().runs(TASK, 10))
                    .hasMessageContainingAll("format version 99", "up to 1", "cure:");

            assertThat(store.text(RATE)).isEqualTo(rate);
            assertThat(store.text(RUNS)).isEqualTo(runs);
        }
    }

    private static String newer(String document, boolean isInContent) {
        return isInContent
                ? document.replace("\"content\":\"{", "\"content\":\"{\\\"version\\\":99,")
                : "{\"version\":99," + document.substring(1);
    }

    private static JobStatus status(BlockingJobClient jobs, String name) {
        return Objects.requireNonNull(jobs.status(name));
    }

    private static Mono<StartRate.Grant> takeStart(ManagedRuntime runtime) {
        return runtime.client(JobRegistry.class)
                .control(ControlCall.TAKE_STARTS, new StartRate(METHOD, Duration.ofHours(1), "test", false));
    }
}
