package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link Workflow @Workflow} class that changes the workflow and returns a result to the caller.
 * Callers use {@code update} of {@link WorkflowClient}. If the caller need not wait, use a {@link Signal @Signal}; if
 * the method only reads, use a {@link Query @Query}.
 *
 * <p>Like a signal method, the method runs while the {@link Run @Run} method waits, and may call activities and wait.
 * If it throws an exception, the caller gets a {@link WorkflowFailure}. An exception before the method first waits
 * rejects the update: any changes that the method has made to fields are discarded.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Update {

    /**
     * The name under which the history stores the update.
     *
     * @return the name, or an empty string for the name of the method
     */
    String value() default "";

    /**
     * The names that the update had before a rename. Stored and new updates with one of them reach this method.
     *
     * @return the former names
     */
    String[] formerNames() default {};

    /**
     * Whether this method runs beside other signal and update methods. It then begins while another signal
     * or update method waits for an activity, ahead of the messages that wait for that method, and holds up no other
     * message. Do not change this attribute while workflows are open that have received the update.
     *
     * @return {@code true} for a method that must get through at once, or that shares no fields
     */
    boolean concurrent() default false;
}
