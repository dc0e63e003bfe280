package dev.inlay.spring.job;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.schedule.CronDifference;
import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import dev.inlay.scheduler.TriggerTimes;
import dev.inlay.scheduler.internal.ScheduleSyntax;
import dev.inlay.spring.internal.call.SpringAnnotations;
import dev.inlay.time.TimeSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringValueResolver;

/** Reads the schedule in a {@link Job @Job}. */
final class DeclaredSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredSchedule.class);

    /** As with {@code @Scheduled}. */
    private static final String DISABLED = "-";

    private DeclaredSchedule() {}

    static boolean isPresent(Job job) {
        return !job.cron().isEmpty() || !job.every().isEmpty() || !job.zone().isEmpty();
    }

    /**
     * The schedule as schedulers take it; null if it is disabled.
     *
     * @param texts replaces placeholders
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    static @Nullable String of(Job job, StringValueResolver texts) {
        String cron = resolve(job.cron(), texts);
        String every = resolve(job.every(), texts);
        String zone = resolve(job.zone(), texts);
        if (cron.isEmpty() == every.isEmpty()) {
            throw new IllegalArgumentException("cron is '" + cron + "' and every is '" + every
                    + "' (expected: exactly one of them; '-' disables the schedule)");
        }
        if (cron.equals(DISABLED) || every.equals(DISABLED)) {
            return null;
        }
        if (!zone.isEmpty() && (cron.isEmpty() || cron.matches("(CRON_)?TZ=.*"))) {
            throw new IllegalArgumentException(
                    "zone is '" + zone + "' (expected: only with a cron expression that names no time zone)");
        }
        String schedule = cron.isEmpty()
                ? JobOptions.every(AnnotationReader.positive("every", every)).schedule()
                : zone.isEmpty() ? cron : "TZ=" + zone + " " + cron;
        return checked(Objects.requireNonNull(schedule));
    }

    private static String checked(String schedule) {
        TriggerTimes.of(schedule, null, null, null, TimeSource.system().now(), ZoneOffset.UTC);
        return schedule;
    }

    /**
     * Applies {@code inlay.jobs.spring-cron}. A schedule with the same due times keeps its text, and so its job and older schedulers.
     *
     * @param springCron null if the application has not chosen
     */
    static String withMeaning(String name, String schedule, @Nullable Boolean springCron) {
        CronDifference difference = Boolean.FALSE.equals(springCron) || schedule.startsWith("@every")
                ? CronDifference.NONE
                : CronDifference.of(schedule, ZoneId.systemDefault());
        if (difference == CronDifference.NONE) {
            return schedule;
        } else if (springCron != null) {
            return checked(ScheduleSyntax.SPRING + schedule);
        }
        LOG.warn(
                "The job '{}' has other due times than '{}' has in Spring's @Scheduled, {} (cure: inlay.jobs.spring-cron=true for Spring's meaning, or false to keep this one)",
                name,
                schedule,
                difference == CronDifference.DAYS
                        ? "where a day must match both day fields, and steps in the week begin on Monday"
                        : "on the days when the clocks are changed");
        return schedule;
    }

    static String resolve(String text, StringValueResolver texts) {
        return new SpringAnnotations(texts).resolve(text);
    }
}
