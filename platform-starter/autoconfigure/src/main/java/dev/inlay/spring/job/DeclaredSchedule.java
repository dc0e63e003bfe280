package dev.inlay.spring.job;

import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import dev.inlay.scheduler.TriggerTimes;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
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
                ? JobOptions.every(duration("every", every)).schedule()
                : zone.isEmpty() ? cron : "TZ=" + zone + " " + cron;
        TriggerTimes.of(schedule, null, null, null, TimeSource.system().now(), ZoneOffset.UTC);
        return schedule;
    }

    static String resolve(String text, StringValueResolver texts) {
        return Objects.requireNonNullElse(texts.resolveStringValue(text), "").strip();
    }

    static Duration duration(String attribute, String text) {
        Duration period;
        try {
            period = text.matches("(\\d+[hms]){2,}") ? Durations.parse(text) : DurationStyle.detectAndParse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    attribute + " is '" + text + "' (expected: a duration, as 30s, 1h30m, 7d or PT5M)", e);
        }
        if (period.isNegative() || period.isZero()) {
            throw new IllegalArgumentException(attribute + " is '" + text + "' (expected: more than zero)");
        }
        return period;
    }
}
