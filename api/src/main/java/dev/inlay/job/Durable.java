package dev.inlay.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean whose calls Inlay stores, so that they survive a restart and each runs on one instance.
 *
 * <p>Beside Spring's {@code @Scheduled}, the annotation makes that schedule durable. It still needs {@code @EnableScheduling}:
 *
 * <pre>{@code
 * @Durable
 * @Scheduled(cron = "0 30 8 * * MON-FRI")
 * void sendReport() {}
 * }</pre>
 *
 * <p>Any method with the annotation can be {@linkplain JobClient#enqueue enqueued} as a background task. No other method can be called
 * from a stored task. A method can be called twice for one task or due time, so it must be idempotent. If it has
 * {@code @Transactional} and the cluster is in the database of that transaction, the transaction also completes the task, and so commits once.
 *
 * <p>Placeholders such as {@code ${mail.rate}} are resolved in all texts.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Durable {

    /**
     * The name of the method, which its tasks, its schedule and its history store. With a name, the method and its class can be renamed freely.
     *
     * @return the name, or an empty string for the simple name of the bean's class, a dot and the name of the method
     */
    String value() default "";

    /**
     * The names that the method had in earlier versions of the application, such as {@code WelcomeMails.send}. The method also runs the tasks
     * that are stored under these names, and continues their schedules and pauses. Keep a name until no stored task and no instance has it.
     *
     * @return the former names, as {@link #value} or its default has given them
     */
    String[] formerNames() default {};

    /**
     * The maximum number of attempts for one due time, including the first. After the last one, the run is kept as a failed trigger, and a
     * repeating job continues on its schedule.
     *
     * @return the number of attempts, or 0 for the default: 20 for a background task, which last about ten hours, and 1 for a
     *     {@code @Scheduled} method that sets no {@link #backoff}
     */
    int attempts() default 0;

    /**
     * The delay before the second attempt, such as {@code 30s}. The back-off is exponential: each further delay is twice as long, minus a
     * jitter of up to 20 percent.
     *
     * @return the initial back-off, or an empty string for 10 seconds
     */
    String backoff() default "";

    /**
     * The upper limit for the delay between two attempts.
     *
     * @return the maximum back-off, or an empty string for one hour
     */
    String maxBackoff() default "";

    /**
     * The exceptions after which there is no further attempt.
     *
     * @return the exception classes, whose subclasses match as well
     */
    Class<? extends Throwable>[] noRetryFor() default {};

    /**
     * The maximum duration of one attempt. An attempt that takes longer is interrupted and fails with a {@code TimeoutException}. The time
     * for which a job waits for its turn does not count.
     *
     * @return the timeout, or an empty string for no limit
     */
    String timeout() default "";

    /**
     * For how long a failed trigger of this method is kept, unless somebody retries or discards it.
     *
     * @return a duration such as {@code 30d}, {@code forever}, or an empty string for {@code inlay.jobs.failed-retention}
     */
    String failedRetention() default "";

    /**
     * Whether the history keeps the arguments of a task that has succeeded, if they have at most 256 bytes. Whoever can search the tasks can
     * read them, so do not set this for a method that takes secrets or personal data.
     *
     * @return whether the history keeps the arguments
     */
    boolean keepArguments() default false;

    /**
     * The maximum number of runs of this method at the same time, on all instances together.
     *
     * @return the limit, or 0 for none
     */
    int concurrency() default 0;

    /**
     * The maximum number of tasks of this method with the same {@linkplain TaskOptions#withConcurrencyKey concurrency key} that run at the same
     * time, on all instances together. If it is set, a task without a concurrency key is refused.
     *
     * @return the limit, or 0 for the default: one for each key, and no limit for the tasks without a key
     */
    int concurrencyPerKey() default 0;

    /**
     * The maximum rate at which attempts of this method start, on all instances together. The starts are spaced evenly.
     *
     * @return a number and a period, such as {@code 10/s}, {@code 100/m} or {@code 5/15m}, or an empty string for no limit
     */
    String rate() default "";

    /**
     * The priority of this method when background work waits for its turn in an instance. A method with a lower priority gets fewer turns,
     * but does not starve.
     *
     * @return a number that is higher for more urgent work
     */
    int priority() default 0;

    /**
     * The method that is called after the last attempt has failed. It is a {@code @Durable} method of the same bean, whose parameters are
     * those of this method and then a {@link TaskFailure}. Inlay enqueues the call as a background task, so it has its own attempts.
     *
     * @return the name of that method in Java, or an empty string for none
     */
    String onFailure() default "";
}
