package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a bean whose public methods are activities: the steps of a workflow that may do I/O, use other beans and
 * fail.
 *
 * <p>The constructor of a {@link Workflow @Workflow} class gets a proxy of the bean. The proxy stores each call and its
 * result as JSON in the history of the workflow, so an activity whose result is stored does not run again.
 *
 * <p>A method may block, return a {@code Mono} or a {@code CompletableFuture}, or be a suspending function of Kotlin.
 * In each case, the proxy returns only when the activity has ended. An activity that throws an exception is retried as
 * its {@link Activity @Activity} annotation specifies, or with the defaults of that annotation.
 *
 * <p>An activity runs at least once, so it should be idempotent; see {@link ActivityContext#idempotencyKey}. An
 * activity with {@code @Transactional} commits its database transaction exactly once.
 *
 * <p>On an interface, the annotation applies to the bean that implements the interface. If there is no such bean, the
 * activities run in the application that {@link #appId} names.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@OpenInKotlin
public @interface Activities {

    /**
     * The prefix of the names of the activities, such as {@code Stock} in {@code Stock.reserve}. Histories store these
     * names.
     *
     * @return the prefix, or an empty string for the simple name of the type
     */
    String value() default "";

    /**
     * The prefixes that the activities had before a rename, such as the former simple name of the type. Stored calls
     * with one of these prefixes run on this bean, and replays accept them.
     *
     * @return the former prefixes
     */
    String[] formerNames() default {};

    /**
     * On an interface, the application that runs the activities. That application can be written in any language.
     *
     * @return the app id (the name) of that application, or an empty string for this application
     */
    String appId() default "";
}
