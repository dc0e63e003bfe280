package com.example.ledger;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import reactor.core.publisher.Mono;

/** Reactive, so that it runs with the context of its caller. */
@Actor("Counter")
class CounterActor {

    @Actor("Counter")
    interface Counter {

        Mono<Integer> increment();
    }

    private final ActorState<Integer> count;

    CounterActor(ActorState<Integer> count) {
        this.count = count;
    }

    public Mono<Integer> increment() {
        return Mono.fromSupplier(() -> count.update(0, before -> before + 1));
    }
}
