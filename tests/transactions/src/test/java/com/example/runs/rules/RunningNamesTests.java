package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.JobOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** The lists by which the members of a cluster keep a job from running beside itself. */
@ExtendWith(OutputCaptureExtension.class)
class RunningNamesTests {

    private static final String REPLICAS = "inlay_cluster_scheduler_replicas";

    @Test
    void namedJobsRunAgainWhenTheMemberWithAnUnreadableListHasLeft(@TempDir Path home, CapturedOutput log) {
        try (HikariDataSource pool = Instance.pool(Postgres.newDatabase(), 4);
                Instance app = Studio.start(Access.JDBC, pool, home)) {
            JdbcTemplate jdbc = app.bean(JdbcTemplate.class);
            Script first = Script.of((id, run) -> addMemberOfALaterRelease(jdbc));
            app.jobs().schedule("named-1", JobOptions.after(Duration.ZERO), first.id());
            first.awaitEnd(app, "named-1");

            Script second = Script.of((id, run) -> {});
            app.jobs().schedule("named-2", JobOptions.after(Duration.ZERO), second.id());
            eventually(() -> assertThat(log).contains("the scheduler's document 'names/7'"));
            assertThat(second.runs()).hasValue(0);

            jdbc.update("DELETE FROM " + REPLICAS + " WHERE run = 7");
            second.awaitEnd(app, "named-2");
        }
    }

    /** Copies the rows of this member, which has a list only while it runs a job. */
    private static void addMemberOfALaterRelease(JdbcTemplate jdbc) {
        jdbc.update("INSERT INTO " + REPLICAS + " SELECT id || '-later', 7, address, 0 FROM " + REPLICAS);
        jdbc.update("""
                INSERT INTO inlay_cluster_jobs (job_key, generation, queue, due_at, tick_at, created_at, triggered, failures, definition, data)
                SELECT regexp_replace(job_key, '[0-9]+$', '7'), 0, queue, due_at, 0, 0, 0, 0, definition, ?
                FROM inlay_cluster_jobs WHERE job_key LIKE '%names/%'""", (Object) "{\"version\":2}".getBytes(StandardCharsets.UTF_8));
    }
}
