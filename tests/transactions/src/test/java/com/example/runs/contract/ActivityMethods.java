package com.example.runs.contract;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The methods for activities. */
@Activities
public class ActivityMethods {
    @Autowired
    Behaviour behaviour;

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    public void plain(String id) {
        behaviour.plain(id);
    }

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    @Async
    public void async(String id) {
        behaviour.plain(id);
    }

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    public CompletableFuture<Void> stage(String id) {
        return behaviour.stage(id);
    }

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    public Mono<Void> mono(String id) {
        return behaviour.mono(id);
    }

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    @Transactional
    public void plainTransactional(String id) {
        behaviour.plain(id);
    }

    @Activity(attempts = 2, backoff = "10ms", timeout = "${timeout}", heartbeatTimeout = "3d")
    @Async
    @Transactional
    public void asyncTransactional(String id) {
        behaviour.plain(id);
    }
}
