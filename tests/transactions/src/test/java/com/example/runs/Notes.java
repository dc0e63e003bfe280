package com.example.runs;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A service that writes rows, with JPA if the application has that. */
public class Notes {
    @Entity(name = "notes")
    static class Note {
        @Id
        String id = UUID.randomUUID().toString();

        String subject;
        int run;
    }

    private final JdbcTemplate jdbc;
    private final EntityManager jpa;

    Notes(JdbcTemplate jdbc, ObjectProvider<EntityManagerFactory> factories) {
        EntityManagerFactory factory = factories.getIfAvailable();
        this.jdbc = jdbc;
        this.jpa = factory == null ? null : SharedEntityManagerCreator.createSharedEntityManager(factory);
        jdbc.execute("CREATE TABLE IF NOT EXISTS notes (id VARCHAR(36) PRIMARY KEY, subject VARCHAR(100), run INT)");
    }

    /** JPA writes the row only at the commit. */
    public void add(String subject, int run) {
        Note note = new Note();
        note.subject = subject;
        note.run = run;
        if (jpa == null) {
            jdbc.update("INSERT INTO notes VALUES (?, ?, ?)", note.id, subject, run);
        } else {
            jpa.persist(note);
        }
    }

    /** The run of each committed row. */
    public List<Integer> runsOf(String subject) {
        return jdbc.queryForList("SELECT run FROM notes WHERE subject = ? ORDER BY run", Integer.class, subject);
    }

    public List<?> query(String sql) {
        return jpa == null ? jdbc.queryForList(sql) : jpa.createNativeQuery(sql).getResultList();
    }

    @Transactional
    public void inTransaction(Runnable work) {
        work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void inNewTransaction(Runnable work) {
        work.run();
    }
}
