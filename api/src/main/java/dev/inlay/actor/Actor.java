package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares an actor class: each of its objects has an id and durable state, and handles one call at a time. At any
 * time, one object exists for each id among all instances of the application. The {@linkplain dev.inlay.actor package
 * documentation} has an example.
 *
 * <p>Use an actor for an entity that concurrent requests change, such as a cart or a device. For a process that has
 * several steps and an end, use a {@link dev.inlay.workflow.Workflow @Workflow}. For values that are rarely changed
 * concurrently, {@link dev.inlay.state.StateClient} is sufficient.
 *
 * <p>The first call for an id <i>activates</i> the actor, which creates its object. After the {@link #idleTimeout}, the
 * actor is <i>deactivated</i>: its object is discarded, and its state remains. The constructor can take
 * {@link ActorState} values, the {@link ActorContext} and beans of the application, and must not block. With the
 * starter, fields and setters are injected as in a bean.
 *
 * <p>All public methods can be called through an {@link ActorClient}. Calls wait for each other, except that
 * {@link ReadOnly @ReadOnly} methods run concurrently with each other. A method that returns a {@code Mono} or a
 * {@code Flux}, or that is a suspending function of Kotlin, runs on the caller's thread or on an event loop and must
 * not block. All other methods may block. If a method returns a future, the call lasts until the future completes.
 *
 * <p>On an interface, the annotation names the actor type that the {@linkplain ActorClient#proxy(Class, String)
 * proxies} of the interface call.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@OpenInKotlin
public @interface Actor {

    /** The default of {@link #maxCallDepth}, which is that of Dapr. */
    int DEFAULT_MAX_CALL_DEPTH = 32;

    /**
     * The name of the actor type. The name is part of the keys of the stored state, so actors lose access to their
     * state if you change it.
     *
     * @return the name of the actor type
     */
    String value();

    /**
     * The time without calls after which an actor is deactivated.
     *
     * @return a duration such as {@code 10m}, or an empty string for {@code inlay.actors.idle-timeout}, which is one
     *     hour by default
     */
    String idleTimeout() default "";

    /**
     * The time that calls in progress get to finish when their instance shuts down. Longer calls are cancelled.
     *
     * @return a duration such as {@code 5s}, or an empty string for {@code inlay.actors.drain-timeout}, which is 7
     *     seconds by default
     */
    String drainTimeout() default "";

    /**
     * The maximum duration of a call. After that time, the caller gets {@link dev.inlay.error.ActorError#CALL_TIMEOUT}.
     * A method that has itself run for that long is interrupted, its changes are not saved, and the actor is
     * deactivated.
     *
     * @return a duration such as {@code 30s}, or an empty string for {@code inlay.actors.call-timeout}, which is
     *     30 seconds by default; {@code 0} for no limit
     */
    String callTimeout() default "";

    /**
     * Whether the actor accepts a call back from an actor that it is calling. The inner call then becomes part of the
     * outer call, and the changes of both are saved when the outer call ends. Without reentrancy, the inner call fails
     * immediately with {@link dev.inlay.error.ActorError#CALL_CYCLE}.
     *
     * @return whether the actor is reentrant
     */
    boolean reentrant() default false;

    /**
     * Whether changes of reminders are committed atomically with the actor's state, as the events of
     * {@link ActorContext#publishClient} are. In each call that changes a reminder, that costs one additional write, and a
     * reminder that resumes the change after a crash. With {@code false}, a call whose state cannot be saved can leave a
     * reminder behind. The option has no effect on an actor without an {@link ActorContext}, whose reminders are all declared.
     *
     * @return whether reminders are part of the commit
     */
    boolean transactionalReminders() default true;

    /**
     * The maximum number of nested calls of a {@link #reentrant} actor. A deeper call fails with
     * {@link dev.inlay.error.ActorError#STACK_DEPTH}.
     *
     * @return the maximum depth, which is 32 by default
     */
    int maxCallDepth() default DEFAULT_MAX_CALL_DEPTH;
}
