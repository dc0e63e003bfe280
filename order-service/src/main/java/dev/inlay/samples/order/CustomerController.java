package dev.inlay.samples.order;

import dev.inlay.actor.ActorClient;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import java.time.Duration;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** The HTTP API for customers. */
@RestController
class CustomerController {

    /** An instance has lost the actor to another, as after a long pause. Nothing was written then, so a retry is safe. */
    private static final Retry ACTIVATION_LOST = Retry.backoff(10, Duration.ofMillis(10))
            .filter(error -> error instanceof InlayException failure && failure.code() == ActorError.ACTIVATION_LOST);

    private final ActorClient actors;

    CustomerController(ActorClient actors) {
        this.actors = actors;
    }

    /** Adds an order and returns what the customer has ordered for in total. */
    @PostMapping("/customers/{id}/orders")
    Mono<Integer> order(@PathVariable String id, @RequestParam int price) {
        return Mono.defer(() -> actors.proxy(Customers.class, id).order(price)).retryWhen(ACTIVATION_LOST);
    }
}
