package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.example.runs.bare.Bare;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.workflow.WorkflowClient;
import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import reactor.core.publisher.Mono;

/** An application that leaves its tables to Flyway, and lacks the migration of Inlay. */
class MissingOutboxTests {

    @EnableScheduling
    @EnableAsync(proxyTargetClass = true)
    @Import({Bare.class, Chores.class})
    static class Application {
        @Bean
        Flyway flyway(DataSource source) {
            return Flyway.configure().dataSource(source).load();
        }
    }

    record Dunning(BlockingJobClient jobs) {
        void sent(String invoice) {
            jobs.schedule("overdue-" + invoice, JobOptions.after(Duration.ofDays(14)));
        }
    }

    record Orders(WorkflowClient workflows) {
        Mono<Void> cancelled(String order) {
            return workflows.cancel(order);
        }
    }

    record SignUps(JobClient jobs) {
        void signedUp(String user) {
            jobs.blocking().enqueue(Chores.class, chores -> chores.transactional(user));
        }

        void left(String user) {
            jobs.immediately().blocking().delete("survey-" + user);
        }
    }

    private static Instance start(HikariDataSource pool, Path home, Class<?> user, String createTables) {
        return Instance.start(
                Application.class,
                Access.JDBC,
                pool,
                home,
                context -> context.registerBean(user),
                "inlay.outbox.create-tables=" + createTables);
    }

    @ParameterizedTest
    @ValueSource(classes = {Dunning.class, Orders.class})
    void aCallThatNeedsTheOutboxFailsTheStartUntilTheCureIsApplied(Class<?> user, @TempDir Path home) {
        try (HikariDataSource pool = Instance.pool(Postgres.newDatabase(), 4)) {
            assertThatThrownBy(() -> start(pool, home, user, ""))
                    .hasMessageContainingAll(
                            user.getName() + " calls ", "inlay.outbox.create-tables=true", "CREATE TABLE inlay_outbox");

            start(pool, home, user, "true").close();
        }
    }

    @Test
    void tasksAndImmediateCallsNeedNoOutbox(@TempDir Path home) {
        try (HikariDataSource pool = Instance.pool(Postgres.newDatabase(), 4);
                Instance app = start(pool, home, SignUps.class, "")) {
            Script script = Script.of(app.notes()::add);

            app.notes().inTransaction(() -> app.bean(SignUps.class).signedUp(script.id()));

            eventually(() -> assertThat(app.notes().runsOf(script.id())).containsExactly(1));
            assertThat(app.notes().query("SELECT 1 FROM pg_tables WHERE tablename = 'inlay_outbox'"))
                    .isEmpty();
        }
    }
}
