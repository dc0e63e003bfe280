package dev.inlay.dashboard.internal.page;

import dev.inlay.internal.job.control.MethodSummary;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes numbers and times for people. Templates call it as {@code t}. */
public final class Texts {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM HH:mm:ss z", Locale.ENGLISH);
    private static final DateTimeFormatter DAY_AND_YEAR =
            DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm:ss z", Locale.ENGLISH);
    private static final double MILLI = 1000;
    private static final double SECOND = 1_000_000;
    private static final int WHOLE_FROM = 10;

    private final ZoneId zone;
    private final TimeSource clock;

    Texts(ZoneId zone, TimeSource clock) {
        this.clock = clock;
        this.zone = zone;
    }

    /** A rate, such as {@code 1.0/s}. */
    public String rate(Number perSecond) {
        return decimal(perSecond.doubleValue()) + "/s";
    }

    /** A duration, such as {@code 4 ms}; a dash for none. */
    public String millis(@Nullable Number millis) {
        return millis == null ? "–" : micros(millis.doubleValue() * MILLI);
    }

    /** A duration, such as {@code 1.02 s}. */
    public String micros(Number micros) {
        double value = micros.doubleValue();
        if (value >= SECOND) {
            return String.format(Locale.ROOT, "%.2f s", value / SECOND);
        }
        return value >= MILLI ? decimal(value / MILLI) + " ms" : Math.round(value) + " µs";
    }

    /** A duration that can be long, in its two largest units, such as {@code 3 d 4 h}. */
    public String span(Number millis) {
        Duration span = Duration.ofMillis(millis.longValue());
        if (span.toDays() > 0) {
            return span.toDays() + " d " + span.toHoursPart() + " h";
        } else if (span.toHours() > 0) {
            return span.toHours() + " h " + span.toMinutesPart() + " min";
        } else if (span.toMinutes() > 0) {
            return span.toMinutes() + " min " + span.toSecondsPart() + " s";
        }
        return span.toSeconds() > 0 ? decimal(span.toMillis() / MILLI) + " s" : span.toMillis() + " ms";
    }

    /** A constant as words, such as {@code continued as new}. */
    public String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, value >= WHOLE_FROM ? "%.0f" : "%.1f", value);
    }

    /** The time of day on this machine. */
    public String time(String instant) {
        return TIME.format(Instant.parse(instant).atZone(zone));
    }

    /** The day and time on this machine, such as {@code Thu 24 Dec 08:30:00 CET}. Another year than this one is named. */
    public String day(String instant) {
        ZonedDateTime moment = Instant.parse(instant).atZone(zone);
        return (moment.getYear() == clock.now().atZone(zone).getYear() ? DAY : DAY_AND_YEAR).format(moment);
    }

    /** The day on this machine, such as {@code 2026-01-31}. */
    public String date(String instant) {
        return Instant.parse(instant).atZone(zone).toLocalDate().toString();
    }

    /** A number and its noun, such as {@code 2 applications}. */
    public String count(Number number, String noun) {
        return number + " " + noun + (number.longValue() == 1 ? "" : "s");
    }

    public String zone() {
        return zone.getId();
    }

    /** The name of a job, or the method and the id of a task. */
    public String job(String name) {
        if (isDormant(name)) {
            return name.substring(ReservedJobs.DORMANT_PREFIX.length()) + " (dormant)";
        }
        return name.startsWith(TaskNames.PREFIX) ? name.substring(TaskNames.PREFIX.length()) : name;
    }

    /** The method of a task, or the name of a job. */
    public String methodOrJob(String name) {
        return Objects.requireNonNullElse(TaskNames.methodOf(name), job(name));
    }

    /** Whether a job only holds the progress of a schedule that no instance declares. */
    public boolean isDormant(String job) {
        return job.startsWith(ReservedJobs.DORMANT_PREFIX);
    }

    /** A schedule as the application has written it. */
    public String schedule(@Nullable String stored) {
        return stored == null || stored.isEmpty()
                ? "once"
                : stored.replace("@spring ", "").replaceFirst("(?<=\\d[hm])(0m)?0s$", "");
    }

    /** A runtime stops counting at a limit. */
    public String backlog(Number jobs) {
        return number(jobs, jobs.longValue() < MethodSummary.MAX_BACKLOG);
    }

    /** A number such as {@code 1,200}, or {@code 10,000+} if there may be more. */
    public String number(Number number, boolean isComplete) {
        return String.format(Locale.ROOT, "%,d%s", number.longValue(), isComplete ? "" : "+");
    }

    public String firstLine(@Nullable String text) {
        return text == null ? "" : text.lines().findFirst().orElse("");
    }
}
