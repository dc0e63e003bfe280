package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a class whose objects are actors. Each actor has an id, and at any time there is one object for it among all
 * instances of the application:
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
 *         return cart.update(Cart.EMPTY, before -> before.with(item));
 *     }
 * }
 * }</pre>
 *
 * <p>The object is created by the first call of its id, and released when it has not been called for some time. The constructor
 * gets beans of the application, the {@link ActorState} and the {@link ActorContext}; it must not block. With the starter, fields
 * and setters are injected, too.
 *
 * <p>Public methods can be called by others. There is one call at a time, except for {@link ReadOnly} methods. Methods that
 * return a {@code Mono} or {@code Flux}, and Kotlin's suspending functions, run on the thread of the caller and must not block; all
 * others may block. A method that returns a future has ended when the future completes.
 *
 * <p>On an interface, the annotation names the actor type that its {@linkplain ActorClient#proxy proxies} call.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@OpenInKotlin
public @interface Actor {

    /** The actor type. It is part of the keys of the state, so it cannot be changed later. */
    String value();

    /** After how long without a call an actor is released, as {@code 10m}. Dapr's default is {@code 60m}. */
    String idleTimeout() default "";

    /**
     * How long calls in progress may take when actors move away from an instance that stops, as {@code 5s}. Dapr's default is {@code 2s}.
     */
    String drainTimeout() default "";

    /**
     * How long a call may take, as {@code 30s}. Then the caller gets an error, the method is interrupted, nothing is saved, and the
     * actor is deactivated. By default there is no limit.
     */
    String callTimeout() default "";

    /**
     * Whether an actor can be called again from within its own call, by an actor that it calls. Such a call takes part in the
     * outer one: the changes of both are saved at the end of the outer one. Without this, such a call fails at once.
     */
    boolean reentrant() default false;

    /**
     * Whether changes of reminders are part of the actor's commit, as the events of {@link ActorContext#publishClient} are. Otherwise
     * a call whose state cannot be saved can leave a reminder behind. It costs one more write for each call that changes one.
     */
    boolean transactionalReminders() default false;

    /** The maximum number of calls that are within each other if the actor is reentrant. */
    int maxCallDepth() default ActorType.DEFAULT_MAX_CALL_DEPTH;
}
