/**
 * Virtual actors: objects with an id and durable state that handle one call at a time. At any time, one object exists
 * for each id among all instances of the application.
 *
 * <p>Declare an actor class with {@link dev.inlay.actor.Actor @Actor}:
 *
 * <pre>{@code
 * @Actor("Cart")
 * class CartActor {
 *
 *     private final ActorState<Cart> cart;
 *
 *     CartActor(ActorState<Cart> cart) {
 *         this.cart = cart;
 *     }
 *
 *     public Cart add(Item item) {
 *         return cart.update(new Cart(List.of()), before -> before.with(item));
 *     }
 *
 *     @Reminder(dueTime = "30m")
 *     void expire() {
 *         cart.delete();
 *     }
 * }
 * }</pre>
 *
 * <p>Describe its methods in an interface that has the same annotation:
 *
 * <pre>{@code
 * @Actor("Cart")
 * interface CartProxy {
 *
 *     Cart add(Item item);
 * }
 * }</pre>
 *
 * <p>The auto-configured {@link dev.inlay.actor.ActorClient} creates a proxy that calls the actor, whichever instance
 * it is in:
 *
 * <pre>{@code
 * return actors.proxy(CartProxy.class, id).add(item);
 * }</pre>
 *
 * <p>The guide is {@code docs/actors.md}.
 */
@NullMarked
package dev.inlay.actor;

import org.jspecify.annotations.NullMarked;
