package dev.inlay.formats.crashes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobRun;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;
import org.springframework.context.ConfigurableApplicationContext;

/** One task of 29c4e4d7 has failed for good, and another one has ended five processes. */
class StoredFailedTasksTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Instant CREATED = Instant.parse("2026-11-02T08:00:00Z");
    private static final String JAM = "inlay.task:Press.print:key.jam";
    private static final String POSTER = "inlay.task:Press.print:key.poster";

    private static ConfigurableApplicationContext shop;
    private static BlockingJobClient jobs;
    private static List<String> calls;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException, SQLException {
        Path file = folder.resolve("state.db");
        try (Connection state = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            new Fixture("29c4e4d7/failed-tasks.sql").loadInto(state);
        }
        shop = Press.start(file, StoppedClock.at("2026-11-02T08:02:30Z"));
        jobs = shop.getBean(JobClient.class).blocking();
        calls = shop.getBean(Press.class).calls;
    }

    @AfterAll
    static void close() {
        shop.close();
    }

    @Test
    void aFailedTaskKeepsItsRunAndCanBeRetriedWithItsContext() {
        FailedTriggers failed = shop.getBean(InlayRuntime.class).client(FailedTriggers.class);
        String id = "857448a84a2b1f3f";
        assertThat(jobs.failedRuns(JAM, 10))
                .containsExactly(new JobRun(
                        "f43495c29f28e09b",
                        JAM,
                        "Press.print",
                        JobRun.State.FAILED,
                        1,
                        CREATED,
                        CREATED,
                        Duration.ZERO,
                        "vm:28435",
                        null,
                        "java.lang.IllegalStateException: no paper",
                        List.of(new JobRun.LogLine(CREATED, Level.WARN, "tray 2"))));
        assertThat(requireNonNull(failed.list(10).block(LIMIT)).triggers())
                .extracting(FailedTrigger::id, FailedTrigger::failed, FailedTrigger::attempts, FailedTrigger::reason)
                .contains(tuple(id, CREATED, 1, "IllegalStateException: no paper"));

        assertThat(failed.retry(id).block(LIMIT)).isOne();

        await().atMost(LIMIT).untilAsserted(() -> assertThat(calls).containsOnlyOnce("jam of north"));
    }

    @Test
    void theStoredCrashesSetATaskAsideWithoutAnotherCall() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(jobs.failedRuns(POSTER, 10))
                        .extracting(JobRun::failure)
                        .singleElement()
                        .asString()
                        .contains("at least 5 processes have ended"));
        assertThat(calls).doesNotContain("poster of north");
    }
}
