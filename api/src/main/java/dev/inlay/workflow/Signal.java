package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link Workflow @Workflow} class that receives a one-way message, such as an approval. Callers
 * use {@link WorkflowClient#signal}, and do not wait for the method to run. If the caller needs a result, use an
 * {@link Update @Update}.
 *
 * <p>Signal methods begin in the order of their signals, while the {@link Run @Run} method waits. A signal method
 * returns {@code void}, and may change fields, call activities and wait. Other code runs only while it waits, and
 * no other signal or update method runs while it waits for an activity or
 * a child. If it throws a {@link WorkflowFailure}, the {@code @Run} method gets that failure where it waits or takes its
 * next step.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Signal {

    /**
     * The name of the signal. The command {@code inlay workflow raise-event} and Dapr's SDKs use it as the name of the
     * event.
     *
     * @return the name, or an empty string for the name of the method
     */
    String value() default "";

    /**
     * The names that the signal had before a rename. Stored and new signals with one of them reach this method.
     *
     * @return the former names
     */
    String[] formerNames() default {};

    /**
     * Whether this method runs beside other signal and update methods. It then begins while another signal
     * or update method waits for an activity, ahead of the messages that wait for that method, and holds up no other
     * message. Do not change this attribute while workflows are open that have received the signal.
     *
     * @return {@code true} for a method that must get through at once, or that shares no fields
     */
    boolean concurrent() default false;
}
