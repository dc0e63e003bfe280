/**
 * Durable scheduled jobs, which survive restarts and run on one instance of the application for each due time.
 *
 * <p>A {@link dev.inlay.job.Job @Job} method can declare its own schedule, like a {@code @Scheduled} method:
 *
 * <pre>{@code
 * @Job(value = "report", cron = "0 30 8 * * MON-FRI", zone = "Europe/Berlin")
 * void send() {
 *     log.info("Sending the report");
 * }
 * }</pre>
 *
 * <p>The auto-configured {@link dev.inlay.job.JobClient} schedules jobs at run time, optionally with data:
 *
 * <pre>{@code
 * jobs.blocking().schedule("expire-1", JobOptions.at(tonight), report);
 * }</pre>
 *
 * <p>The method whose name or pattern matches then handles the job:
 *
 * <pre>{@code
 * @Job("expire-*")
 * void expire(@JobName String name, Report report) {
 *     log.info("{}: {} has expired", name, report.title());
 * }
 * }</pre>
 *
 * <p>The guide is {@code docs/jobs.md}.
 */
@NullMarked
package dev.inlay.job;

import org.jspecify.annotations.NullMarked;
