package com.example.reactive.shop;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.job.Job;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.invoke.InvokeExchange;
import dev.inlay.state.StateClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.service.annotation.GetExchange;
import reactor.core.publisher.Mono;

/** What the reactive host adds when it begins to use Inlay. Each kind of value has a type of its own, for the test of the hints. */
@RestController
class Shop {

    record Order(String product) {}

    record Item(String name) {}

    record Contents(List<String> names) {}

    record Size(int items) {}

    record Report(String title) {}

    record Secret(String text) {}

    @Actor("Cart")
    interface Cart {

        Mono<Size> add(Item item);
    }

    @Actor("Cart")
    static class CartActor {

        private final ActorState<Contents> contents;

        CartActor(ActorState<Contents> contents) {
            this.contents = contents;
        }

        public Size add(Item item) {
            contents.set(new Contents(List.of(item.name())));
            return new Size(contents.get().orElseThrow().names().size());
        }

        @Reminder(dueTime = "1h")
        void expire() {
            contents.delete();
        }
    }

    @InvokeExchange("shop")
    interface Self {

        @GetExchange("/secret")
        Mono<Secret> secret();
    }

    private final CompletableFuture<Order> received = new CompletableFuture<>();
    private final StateClient state;
    private final PublishClient events;
    private final ActorClient actors;
    private final Self self;
    private final String secret;

    Shop(StateClient state, PublishClient events, ActorClient actors, Self self, @Value("${word}") String secret) {
        this.state = state;
        this.events = events;
        this.actors = actors;
        this.self = self;
        this.secret = secret;
    }

    @GetMapping("/state")
    Mono<Order> state() {
        return state.save("order", new Order("tea")).then(state.get("order", Order.class));
    }

    @GetMapping("/event")
    Mono<Order> event() {
        return events.publish("pubsub", "orders", new Order("milk")).then(Mono.fromFuture(received));
    }

    @GetMapping("/actor")
    Mono<Size> actor() {
        return actors.proxy(Cart.class, "1").add(new Item("sugar"));
    }

    @GetMapping("/call")
    Mono<Secret> call() {
        return self.secret();
    }

    @GetMapping("/secret")
    Secret secret() {
        return new Secret(secret);
    }

    @Topic(name = "orders")
    void onOrder(Order order) {
        received.complete(order);
    }

    @Job("report")
    void report(Report report) {}
}
