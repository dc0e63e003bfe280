package dev.inlay.spring.internal.job;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.schedule.CronDifference;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.support.ScheduleSyntax;
import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import dev.inlay.spring.internal.call.SpringAnnotations;
import dev.inlay.time.TimeSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringValueResolver;

/** Reads the schedule in a {@link Job @Job}. */
final class DeclaredSchedule {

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

    /** Gives a cron expression Spring's meaning. A schedule with the same due times in Dapr keeps its text, and so its job and Dapr's scheduler. */
    static String withSpringMeaning(String schedule) {
        if (schedule.startsWith("@every")) {
            return schedule;
        }
        // A scheduler keeps the zone of a job's creation. With the zone in the text, another zone of the application is
        // an edit.
        ZoneId own = ZoneId.systemDefault();
        String zoned = schedule.contains("TZ=") || own.normalized().equals(ZoneOffset.UTC)
                ? schedule
                : "TZ=" + own + " " + schedule;
        return CronDifference.of(zoned, own) == CronDifference.NONE ? zoned : checked(ScheduleSyntax.SPRING + zoned);
    }

    static String resolve(String text, StringValueResolver texts) {
        return new SpringAnnotations(texts).resolve(text);
    }
}
