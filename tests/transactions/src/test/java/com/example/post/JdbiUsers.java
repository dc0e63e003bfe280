package com.example.post;

import dev.inlay.job.BlockingJobClient;
import org.jdbi.v3.core.Jdbi;

/** The example of the guide. */
class JdbiUsers {

    private final Jdbi jdbi;
    private final BlockingJobClient jobs;

    JdbiUsers(Jdbi jdbi, BlockingJobClient jobs) {
        this.jdbi = jdbi;
        this.jobs = jobs;
    }

    void register(String name) {
        jdbi.useTransaction(handle -> {
            jobs.withConnection(handle.getConnection()).enqueue(Mails.class, mails -> mails.welcome(name));
            handle.execute("INSERT INTO users (name) VALUES (?)", name);
        });
    }
}
