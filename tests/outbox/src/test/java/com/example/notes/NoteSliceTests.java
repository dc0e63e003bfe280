package com.example.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.test.TestEvents;
import dev.inlay.test.AutoConfigureInlay;
import dev.inlay.test.TestTime;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Jobs and events of transactions in a slice for JPA, with virtual time. */
@JpaSlice
@AutoConfigureInlay
@Import(NoteSliceTests.Notes.class)
@TestPropertySource(properties = "inlay.outbox.jobs=true")
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class NoteSliceTests {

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
}
