package com.example.runs.contract;

import dev.inlay.job.Durable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The methods for tasks. */
public class TaskMethods {
    @Autowired
    Behaviour behaviour;

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    public void plain(String id) {
        behaviour.plain(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Async
    public void async(String id) {
        behaviour.plain(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    public CompletableFuture<Void> stage(String id) {
        return behaviour.stage(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    public Future<Void> future(String id) {
        return behaviour.future(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    public Mono<Void> mono(String id) {
        return behaviour.mono(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Transactional
    public void plainTransactional(String id) {
        behaviour.plain(id);
    }

    @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Async
    @Transactional
    public void asyncTransactional(String id) {
        behaviour.plain(id);
    }
}
