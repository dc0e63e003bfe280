package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.runs.Instance;
import com.example.runs.Notes;
import com.example.runs.Server;
import com.example.runs.bare.Bare;
import dev.inlay.job.Durable;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Import;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;

/** Methods that return normally, although their transactions cannot commit what they have done. */
class SilentRollbackTests {

    @Import({Bare.class, Tasks.class, Routes.class, Notes.class})
    static class Application {}

    public static class Tasks {
        @Durable(attempts = 2, backoff = "10ms")
        @Transactional
        public void run(String id) throws Exception {
            Script.run(id);
        }
    }

    @Controller
    public static class Routes {

        @Topic(name = "orders")
        @PostMapping("/orders")
        @Transactional
        public void receive(@RequestBody String id) throws Exception {
            Script.run(id);
        }

        @PostMapping("/previews")
        @Transactional
        public void preview(@RequestBody String id) throws Exception {
            Script.run(id);
        }
    }

    /** With the pool that Spring Boot creates. */
    private static Instance start(Server server) {
        return new Instance(new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=silent",
                        "spring.main.banner-mode=off",
                        "spring.autoconfigure.exclude=" + Instance.R2DBC + "," + Instance.HIBERNATE,
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.datasource.url=" + server.newDatabase())
                .run());
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aMethodThatCatchesADeadlockHasFailed(Server server) {
        try (Instance app = start(server)) {
            JdbcTemplate jdbc = app.bean(JdbcTemplate.class);
            jdbc.execute("CREATE TABLE seats (id INT PRIMARY KEY, taken INT)");
            jdbc.execute("INSERT INTO seats VALUES (1, 0), (2, 0)");
            Script script = Script.of((id, run) -> {
                app.notes().add(id, run);
                if (run == 1) {
                    loseDeadlock(app, jdbc);
                }
                app.notes().add(id, run);
            });

            String task = app.jobs().enqueue(Tasks.class, tasks -> tasks.run(script.id()));

            assertThat(script.awaitEnd(app, task)).containsExactly(2, 2);
            eventually(
                    () -> assertThat(app.jobs().failedRuns(task, 9).toString()).contains("it has caught a deadlock"));
        }
    }

    /** The server rolls back the transaction that has changed fewer rows. */
    private static void loseDeadlock(Instance app, JdbcTemplate jdbc) throws InterruptedException {
        String take = "UPDATE seats SET taken = taken + 1 WHERE id = ?";
        CountDownLatch hasSecond = new CountDownLatch(1);
        jdbc.update(take, 1);
        CompletableFuture<Void> rival =
                CompletableFuture.runAsync(() -> app.notes().inTransaction(() -> {
                    IntStream.range(0, 20).forEach(row -> app.notes().add("rival", row));
                    jdbc.update(take, 2);
                    hasSecond.countDown();
                    jdbc.update(take, 1);
                }));
        hasSecond.await();
        assertThatThrownBy(() -> jdbc.update(take, 2)).isInstanceOf(PessimisticLockingFailureException.class);
        rival.join();
    }

    @Test
    void aRouteForEventsThatCommitsNothingHasFailed() throws Exception {
        try (Instance app = start(Server.POSTGRESQL)) {
            Routes routes = app.bean(Routes.class);
            Script discarding = Script.of((id, run) ->
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly());
            Script dropping = Script.of((id, run) -> {
                Script.run(discarding.id());
                throw new DropEventException("not for us");
            });
            Script catching = Script.of((id, run) ->
                    assertThatThrownBy(() -> app.notes().query("SELECT 1 / 0")).isNotNull());
            Script committing = Script.of(app.notes()::add);

            assertThatThrownBy(() -> routes.receive(discarding.id())).hasMessageContaining("marked rollback-only");
            assertThatThrownBy(() -> routes.receive(dropping.id())).isInstanceOf(DropEventException.class);
            assertThatThrownBy(() -> routes.receive(catching.id()))
                    .hasMessageContaining("none of its changes are committed");
            routes.preview(discarding.id());
            routes.receive(committing.id());

            assertThat(app.notes().runsOf(committing.id())).containsExactly(1);
        }
    }
}
