package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a workflow: a class whose {@link Run @Run} method is a durable process that survives crashes and
 * deployments. The {@linkplain dev.inlay.workflow package documentation} has an example.
 *
 * <p>Use a workflow for a process that has several steps and an end. For a single call at a later time, use a
 * {@link dev.inlay.job.Job @Job}. For an entity that handles calls indefinitely, use an
 * {@link dev.inlay.actor.Actor @Actor}.
 *
 * <p>Each workflow has its own object of the class, but Inlay does not store that object. It stores a <i>history</i>
 * with the result of each step, and rebuilds the object by a <i>replay</i>: the code runs again from its beginning, and
 * each step returns its stored result. The code must therefore be deterministic. It leaves I/O to {@link Activities},
 * and gets the time, random values and concurrency from the {@link WorkflowContext}.
 *
 * <p>The starter finds the class in the packages of the application, but the class is not a Spring bean. Its
 * constructor can take only the {@code WorkflowContext} and {@code @Activities} types.
 *
 * <p>A {@link WorkflowFailure} that leaves the {@code @Run} method fails the workflow. Any other exception
 * <i>stalls</i> the workflow: it keeps its history, and continues when corrected code is deployed.
 *
 * <p>On an interface, the annotation describes a workflow whose code is elsewhere, for
 * {@link WorkflowContext#child(Class)} and {@link WorkflowClient}.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@OpenInKotlin
public @interface Workflow {

    /**
     * The name of the workflow, which is stored with each of its runs. Set it so that you can rename the class later.
     *
     * @return the name, or an empty string for the simple name of the class
     */
    String value() default "";

    /**
     * The names that the workflow had before a rename. Runs that were started under one of them continue on this class
     * or on its other versions, and keep their stored name, also when they continue as new.
     *
     * @return the former names
     */
    String[] formerNames() default {};

    /**
     * The version of this class among the classes that have the same name. A new workflow gets the highest version that
     * can read its input, and never a lower one than its start has named. It keeps that version until it ends or
     * continues as new. For a small change, use {@link WorkflowContext#patched} instead.
     *
     * @return the version
     */
    int version() default 1;

    /**
     * The queue that limits how many of these workflows run, in all instances of the application together. A workflow
     * is {@link WorkflowStatus#PENDING} until the queue admits it. A child workflow bypasses its queue if an ancestor
     * holds a place in any queue, because waiting could cause a deadlock.
     *
     * @return the name of a queue in {@code inlay.workflows.queues}, or an empty string for no limit
     */
    String queue() default "";

    /**
     * The maximum duration of a workflow, including its time in a queue and the runs after
     * {@link WorkflowContext#continueAsNew}. After that, the workflow is stopped as by a cancellation, runs its
     * compensations, and fails with a {@link WorkflowFailure} of the type {@code TimeoutException}. A change does not
     * affect the runs that have begun.
     *
     * @return the timeout, such as {@code 72h}, or an empty string for no limit
     */
    String timeout() default "";

    /**
     * On an interface, the application that runs the workflow when it is started as a child.
     *
     * @return the app id (the name) of that application, or an empty string for this application
     */
    String appId() default "";
}
