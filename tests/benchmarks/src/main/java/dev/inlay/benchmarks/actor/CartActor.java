package dev.inlay.benchmarks.actor;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import java.util.List;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The actor of the guide, with a plain method that saves its state. The cart keeps its last items, so that the work stays the same. */
@Actor(CartActor.TYPE)
class CartActor {

    static final String TYPE = "Cart";
    static final int MAX_ITEMS = 10;

    private final ActorState<Cart> cart;

    CartActor(ActorState<Cart> cart) {
        this.cart = cart;
    }

    public Cart add(Item item) {
        return cart.update(new Cart(List.of()), before -> before.with(item));
    }

    @Reminder(dueTime = "30m")
    void expire() {
        cart.delete();
    }

    @Actor(TYPE)
    interface Proxy {

        Mono<Cart> add(Item item);
    }

    record Item(String name, int price) {}

    record Cart(List<Item> items) {

        Cart with(Item item) {
            return new Cart(Stream.concat(items.stream().skip(items.size() / MAX_ITEMS), Stream.of(item))
                    .toList());
        }
    }
}
