package com.example.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.test.TestEvents;
import dev.inlay.spring.test.TestTasks;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.test.AutoConfigureInlay;
import dev.inlay.test.TestTime;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Jobs and events of transactions in a slice for JPA, with virtual time. */
@JpaSlice
@AutoConfigureInlay
@Import(NoteSliceTests.Notes.class)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class NoteSliceTests {

    private static final TaskOptions TOMORROW = TaskOptions.after(Duration.ofDays(1));

    @SpringBootApplication
    static class Application {}

    @Entity(name = "Note")
    static class Note {

        @Id
        String title;
    }

    static class Notes {

        @Autowired
        private EntityManager entities;

        @Autowired
        private JobClient jobs;

        @Autowired
        private PublishClient events;

        @Transactional
        public void add(String title) {
            Note note = new Note();
            note.title = title;
            entities.persist(note);
            jobs.blocking().schedule("expire", JobOptions.after(Duration.ofDays(7)), title);
        }

        @Transactional
        public void share(int note, boolean fails) {
            jobs.blocking().enqueue(Notes.class, notes -> notes.send(note), TOMORROW);
            if (fails) {
                throw new IllegalStateException("not shared");
            }
        }

        @Durable
        public void send(int note) {}

        @Job("remind")
        @Transactional
        public void remind(Integer day) {
            events.blocking().publish("pubsub", "reminded", day);
            jobs.blocking().schedule("remind", JobOptions.after(Duration.ofDays(1)), day + 1);
        }

        @Job("expire")
        @Transactional
        public void expire(String title) {
            entities.remove(entities.find(Note.class, title));
            events.blocking().publish("pubsub", "expired", title);
        }
    }

    @Test
    void a_job_schedules_itself_again_in_its_transaction(
            @Autowired Notes notes, @Autowired TestTime time, @Autowired TestEvents events) {
        notes.remind(0);

        time.advance(Duration.ofDays(3));

        assertThat(events.published("pubsub", "reminded", Integer.class)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void an_assertion_counts_the_task_of_a_commit_and_explains_that_of_a_rollback(
            @Autowired Notes notes, @Autowired TestTasks tasks, @Autowired TestTime time) {
        notes.share(1, false);
        assertThatIllegalStateException().isThrownBy(() -> notes.share(2, true));

        assertThat(tasks.assertEnqueued(Notes.class, each -> each.send(1)).dueTime())
                .isEqualTo(time.now().plus(Duration.ofDays(1)));
        assertThatThrownBy(() -> tasks.assertEnqueued(Notes.class, each -> each.send(2)))
                .hasMessageContaining("its transaction was rolled back");
    }

    @Test
    @Transactional
    void a_transactional_test_sees_its_tasks_until_a_failure_dooms_the_transaction(
            @Autowired Notes notes, @Autowired TestTasks tasks) {
        notes.share(1, false);
        tasks.assertEnqueued(Notes.class, each -> each.send(1), TOMORROW);

        assertThatIllegalStateException().isThrownBy(() -> notes.share(2, true));
        assertThat(tasks.enqueued()).isEmpty();
    }

    @Test
    void an_assertion_sees_all_tasks_of_a_large_commit_but_none_behind_a_savepoint(
            @Autowired BlockingJobClient jobs, @Autowired DataSource source, @Autowired TestTasks tasks) {
        new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(status -> {
            jobs.enqueueAll(Notes.class, Collections.nCopies(300, 1), Notes::send, note -> TOMORROW);
            Object savepoint = status.createSavepoint();
            jobs.enqueue(Notes.class, each -> each.send(2));
            status.rollbackToSavepoint(savepoint);
        });

        assertThat(tasks.enqueued())
                .hasSize(300)
                .allMatch(task -> task.arguments().equals(List.of(1)));
    }

    @Test
    void an_assertion_waits_for_the_task_of_a_given_connection(
            @Autowired BlockingJobClient jobs, @Autowired DataSource source, @Autowired TestTasks tasks)
            throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            jobs.withConnection(connection).enqueue(Notes.class, each -> each.send(1), TOMORROW);
            connection.commit();
        }

        tasks.assertEnqueued(Notes.class, each -> each.send(1), TOMORROW);
    }

    @Test
    void a_rollback_takes_a_job_back(@Autowired JobClient jobs, @Autowired PlatformTransactionManager transactions) {
        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            jobs.blocking().schedule("rolled back", JobOptions.after(Duration.ofDays(7)));
            status.setRollbackOnly();
        });

        assertThat(jobs.blocking().get("rolled back")).isNull();
    }

    @Test
    void a_job_changes_the_database_and_publishes_when_its_time_has_come(
            @Autowired Notes notes,
            @Autowired EntityManager entities,
            @Autowired TestTime time,
            @Autowired TestEvents events) {
        notes.add("Buy bread");
        time.advance(Duration.ofDays(6));
        assertThat(entities.find(Note.class, "Buy bread")).isNotNull();

        time.advance(Duration.ofDays(1));

        assertThat(entities.find(Note.class, "Buy bread")).isNull();
        assertThat(events.published("pubsub", "expired", String.class)).containsExactly("Buy bread");
    }

    @Test
    @Transactional
    void the_rollback_of_a_transactional_test_takes_back_its_state(@Autowired BlockingStateClient state) {
        state.immediately().save("kept", 1);
        state.save("kept", 2);
        state.save("draft", 1);
        assertThat(state.get("draft", Integer.class)).contains(1);

        TestTransaction.end();

        assertThat(state.get("kept", Integer.class)).contains(1);
        assertThat(state.get("draft", Integer.class)).isEmpty();
    }
}
