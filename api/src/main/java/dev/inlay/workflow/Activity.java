package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures the retries, the timeouts and the name of one method of an {@link Activities @Activities} type. The
 * annotation is optional: a method without it has the defaults.
 *
 * <p>Durations are written as {@code 30s} or {@code 1h30m}. You can change every attribute while workflows are
 * running, but a new name needs {@link #formerNames}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Activity {

    /**
     * The value of {@link #attempts} that retries an activity until it succeeds. After several hundred failed attempts,
     * or fewer with a large input, the workflow is shown as stalled while the retries go on.
     */
    int UNLIMITED = Integer.MAX_VALUE;

    /**
     * The complete name of the activity, which histories store. Set it so that you can rename the method or its class, or
     * to call an activity that is written in another language.
     *
     * @return the name, or an empty string for {@link Activities#value}, a dot and the name of the method
     */
    String value() default "";

    /**
     * The complete names that the activity had before it was renamed or moved, such as {@code Stock.reserve}. Stored
     * calls with one of these names run this method, and replays accept them.
     *
     * @return the former names
     */
    String[] formerNames() default {};

    /**
     * The maximum number of attempts, including the first. After the last one, the workflow gets an
     * {@link ActivityFailure}. With the defaults, an activity is retried for about 4 minutes.
     *
     * @return the number of attempts, or {@link #UNLIMITED}
     */
    int attempts() default 10;

    /**
     * The delay before the second attempt. The back-off is exponential: each further delay is twice as long, minus a
     * jitter of up to 20 percent.
     *
     * @return the initial back-off
     */
    String backoff() default "1s";

    /**
     * The upper limit for the delay between two attempts.
     *
     * @return the maximum back-off
     */
    String maxBackoff() default "1m";

    /**
     * The exceptions that fail the activity without a retry. A {@link WorkflowFailure} is never retried, whether or not
     * it is listed.
     *
     * @return the exception classes, whose subclasses match as well
     */
    Class<? extends Throwable>[] noRetryFor() default {};

    /**
     * The maximum duration of one attempt. An attempt that takes longer is interrupted and fails with a
     * {@code TimeoutException}. An attempt in another application also fails, but is not interrupted.
     * {@code inlay.workflows.activity-stop-timeout} says how long the workflow waits for an interrupted method.
     *
     * @return the timeout, or an empty string for no limit
     */
    String timeout() default "";

    /**
     * The maximum time between two calls of {@link ActivityContext#heartbeat}. An attempt that exceeds it fails as it
     * does after the {@link #timeout}. The setting takes effect in the application that has the bean.
     *
     * @return the timeout, or an empty string if the activity sends no heartbeats
     */
    String heartbeatTimeout() default "";
}
