package com.example.runs.rules;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import io.github.resilience4j.retry.annotation.Retry;
import java.util.concurrent.CompletableFuture;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Job methods that run a {@link Script}. */
public class Chores {

    @Durable(attempts = 2, backoff = "10ms")
    public void plain(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 1)
    public void once(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void transactional(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional(noRollbackFor = Exception.class)
    public void neverRollingBack(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional(isolation = Isolation.REPEATABLE_READ)
    public void repeatableRead(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional(readOnly = true)
    public void readOnly(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void forEachTenant(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void audited(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Async
    @Transactional
    public void async(String id) throws Exception {
        Script.run(id);
    }

    @Job(value = "named-*", attempts = 2, backoff = "10ms")
    @Transactional
    public void named(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Async
    @Transactional
    public CompletableFuture<Void> completeFuture(String id) throws Exception {
        Script.run(id);
        return CompletableFuture.completedFuture(null);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Async
    @Transactional
    public CompletableFuture<Void> openFuture(String id) throws Exception {
        Script.run(id);
        return new CompletableFuture<>();
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Scheduled(cron = "${in-half-a-year}")
    @Transactional
    public void invoices() throws Exception {
        Script.run("invoices");
    }

    @Durable
    @Scheduled(cron = "${in-half-a-year}")
    public void digest() throws Exception {
        Script.run("digest");
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional(timeout = 60)
    public void withDeadline(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Retry(name = "chores")
    @Transactional
    public void retriedByAdvice(String id) throws Exception {
        Script.run(id);
    }

    @Durable
    @Scheduled(cron = "${in-half-a-year}")
    @Transactional(isolation = Isolation.REPEATABLE_READ)
    public void balance() throws Exception {
        Script.run("balance");
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void logged(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void inLoop(String id) throws Exception {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void inLambda(String id) throws Exception {
        Script.run(id);
    }

    /** Any conflict with another task shows as a failure. */
    @Durable(attempts = 1)
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializableOnce(String id) throws Exception {
        Script.run(id);
    }
}
