package com.example.runs.contract;

import dev.inlay.actor.Actor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The methods for calls of an actor. */
@Actor(value = "Called", callTimeout = "${timeout}")
public class ActorMethods {
    @Autowired
    Behaviour behaviour;

    public void plain(String id) {
        behaviour.plain(id);
    }

    public CompletableFuture<Void> stage(String id) {
        return behaviour.stage(id);
    }

    public Future<Void> future(String id) {
        return behaviour.future(id);
    }

    public Mono<Void> mono(String id) {
        return behaviour.mono(id);
    }

    @Transactional
    public void plainTransactional(String id) {
        behaviour.plain(id);
    }

    @Transactional
    public CompletableFuture<Void> stageTransactional(String id) {
        return behaviour.stage(id);
    }

    @Transactional
    public Future<Void> futureTransactional(String id) {
        return behaviour.future(id);
    }
}
