package dev.inlay.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean that is called when a job is due. Unlike a {@code @Scheduled} task, a job is stored,
 * survives restarts, and runs on one instance of the application for each due time.
 *
 * <p>The annotation can declare the schedule with {@link #cron} or {@link #every}:
 *
 * <pre>{@code
 * @Job(value = "report", cron = "0 30 8 * * MON-FRI", zone = "Europe/Berlin")
 * void send() {
 *     log.info("Sending the report");
 * }
 * }</pre>
 *
 * <p>A declared job is created when the application starts, and keeps its progress across restarts and changes of
 * its schedule. It is dormant while no instance declares it. It has no data. Placeholders such as
 * {@code ${report.cron}} and expressions are resolved in the schedule, and the value {@code -} disables it.
 *
 * <p>Without a schedule, the method handles the jobs that {@link JobClient} schedules under its name. The method may
 * then have one parameter for the data of the job, which is converted from JSON. A parameter with
 * {@link JobName @JobName} gets the name of the job.
 *
 * <p>The method may block, unless it returns a publisher such as {@code Mono<Void>}. Any other return value is ignored.
 * If the method fails, the {@link dev.inlay.scheduler.FailurePolicy} of the job or {@link #attempts} decides whether it is retried. The
 * method can be called twice for one due time, so it must be idempotent.
 *
 * <p>For work that has several steps, start a {@link dev.inlay.workflow.Workflow @Workflow} from the method. For a
 * schedule that belongs to one actor, use a {@link dev.inlay.actor.Reminder @Reminder}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Job {

    /**
     * The name of the job that the method handles. Placeholders such as {@code ${invoice.job}} are resolved.
     *
     * <p>A trailing {@code *} is a wildcard, as in {@code expire-*}. A method with the exact name of a job takes
     * precedence, followed by the method with the longest matching pattern.
     *
     * @return the name or the pattern. If the annotation declares a schedule, the default is the simple name of the
     *     class, a dot and the name of the method
     */
    String value() default "";

    /**
     * The names or patterns that {@link #value} or its default had in earlier versions of the application. The method also handles the jobs
     * that are stored under these names, and a declared job continues their progress and their pauses.
     *
     * @return the former names or patterns
     */
    String[] formerNames() default {};

    /**
     * Declares a schedule with a cron expression. {@link JobOptions#cron} describes the syntax. The
     * expression has the due times that it has in Spring.
     *
     * @return an expression with six fields, such as {@code 0 30 8 * * MON-FRI}, or an empty string for none
     */
    String cron() default "";

    /**
     * The time zone in which {@link #cron} is evaluated.
     *
     * @return a zone id such as {@code Europe/Berlin}, or an empty string for the zone of the scheduler
     */
    String zone() default "";

    /**
     * Declares a schedule with a fixed period. The job is first due one period after it was created.
     *
     * @return a duration such as {@code 30s}, {@code 1h30m}, {@code 7d} or {@code PT5M}, or a number of milliseconds,
     *     or an empty string for none
     */
    String every() default "";

    /**
     * The maximum number of attempts for one due time, including the first. After the last one, the run is kept as a failed trigger, and a
     * repeating job continues on its schedule.
     *
     * @return the number of attempts, or 0 for the failure policy of the job. With a {@link #backoff}, 0 stands for 20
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
     * The maximum number of runs of this method at the same time, on all instances together.
     *
     * @return the limit, or 0 for none
     */
    int concurrency() default 0;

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
}
