package com.example.post;

import static com.example.post.Office.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.example.post.Office.Server;
import dev.inlay.job.JobOptions;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowClient;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.transaction.PlatformTransactionManager;

/** One instance commits, and another one, whose pool has no free connection and which relays the outbox, calls right afterwards. */
@Tag("slow")
class BusyPoolTests {

    private static Office busy;
    private static Office other;

    private final List<Connection> taken = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path home) {
        String url = Server.POSTGRESQL.newDatabase();
        String[] properties = {
            Server.POSTGRESQL.cluster(), "--inlay.isolated=false", "--spring.datasource.hikari.auto-commit=false"
        };
        busy = Office.start(url, home, properties);
        other = Office.start(url, home, properties);
    }

    @AfterAll
    static void stop() {
        other.close();
        busy.close();
    }

    @BeforeEach
    void takeAllConnections() throws SQLException {
        while (taken.size() < Office.POOL_SIZE) {
            taken.add(busy.begin());
        }
    }

    @AfterEach
    void returnConnections() throws SQLException {
        for (Connection connection : taken) {
            connection.close();
        }
    }

    private static void commit(Runnable work) {
        Phase.BODY.run(other.context(), other.context().getBean(PlatformTransactionManager.class), work);
    }

    @Test
    void a_signal_finds_the_committed_workflow_and_follows_its_committed_signals() {
        for (String id : List.of("a", "b", "c")) {
            commit(() -> {
                other.clients().workflows().start(Mailbox.class, id, Mailbox::run);
                other.clients().workflows().signal(Mailbox.class, id, box -> box.add("first"));
            });
            busy.clients().workflows().signal(Mailbox.class, id, box -> box.add("second"));
            commit(() -> other.clients().workflows().signal(Mailbox.class, id, box -> box.add("third")));
            busy.clients().workflows().signal(Mailbox.class, id, box -> box.add("fourth"));

            assertThat(busy.clients().workflows().query(Mailbox.class, id, Mailbox::letters))
                    .containsExactly("first", "second", "third", "fourth");
        }
    }

    @Test
    void a_workflow_that_does_not_exist_is_reported_as_such() {
        assertThatThrownBy(() -> busy.clients().workflows().signal(Mailbox.class, "none", box -> box.add("lost")))
                .isInstanceOfSatisfying(
                        WorkflowCallException.class,
                        error -> assertThat(error.reason()).isEqualTo(WorkflowCallException.Reason.NOT_FOUND));
    }

    @Test
    void the_spare_connections_do_not_shorten_the_login_timeout_of_the_jvm() {
        assertThatThrownBy(() -> busy.clients().workflows().signal(Mailbox.class, "none", box -> box.add("lost")))
                .isInstanceOf(WorkflowCallException.class);

        assertThat(DriverManager.getLoginTimeout()).isGreaterThan(1);
    }

    @Test
    void a_signal_waits_while_the_table_of_the_outbox_does_not_answer() throws SQLException {
        CompletableFuture<Void> signal;
        try (Connection connection = other.begin()) {
            other.clients().workflows().withConnection(connection).start(Mailbox.class, "locked", Mailbox::run);
            connection.createStatement().execute("LOCK TABLE inlay_outbox");
            signal = busy.context()
                    .getBean(WorkflowClient.class)
                    .signal(Mailbox.class, "locked", box -> box.add("patient"))
                    .toFuture();
            await().during(Duration.ofSeconds(1)).atMost(LIMIT).until(() -> !signal.isDone());
            connection.commit();
        }

        assertThat(signal).succeedsWithin(LIMIT);
    }

    @Test
    void a_change_of_a_job_is_stored_behind_the_committed_one_when_it_returns() throws SQLException {
        try (Connection connection = other.begin()) {
            other.clients().jobs().withConnection(connection).delete("moved");
            connection
                    .createStatement()
                    .execute("UPDATE inlay_outbox SET rejected = 1, data = '' WHERE pubsub = 'inlay:jobs'");
            connection.commit();
        }

        busy.clients().jobs().schedule("moved", JobOptions.after(Duration.ofDays(1)));

        assertThat(other.sql().queryForList("SELECT id FROM inlay_outbox WHERE pubsub = 'inlay:jobs'"))
                .hasSize(2);
        assertThat(other.clients().jobs().get("moved")).isNull();
        other.sql().update("DELETE FROM inlay_outbox WHERE rejected = 1");
        await().atMost(LIMIT).until(() -> other.clients().jobs().get("moved") != null);
    }
}
