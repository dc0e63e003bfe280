package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the key under which an {@link ActorState} parameter of an {@link Actor @Actor} is stored. An actor can inject
 * several values. One may use the default key; annotate the others:
 *
 * <pre>{@code
 * OfferActor(ActorState<Cart> cart, @StateKey("total") ActorState<Integer> total, ActorContext context)
 * }</pre>
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface StateKey {

    /** The key of an {@code ActorState} parameter that does not have this annotation. */
    String DEFAULT = "state";

    /**
     * The key of the value within the state of its actor. It is the same name that an actor written with one of Dapr's
     * SDKs passes to {@code setState}.
     *
     * @return the key
     */
    String value();
}
