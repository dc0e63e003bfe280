package dev.inlay.spring.internal.job;

import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.support.Durations;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * The {@code @Scheduled} annotations of a durable method.
 *
 * @param jobs the name of a job for each annotation, also for a disabled one
 * @param schedules by those names
 * @param runsAfter the shortest initial delay; null if scheduling or each of the annotations is disabled in this instance
 */
record ScheduledMethod(
        List<String> jobs,
        Map<String, JobOptions> schedules,
        @Nullable Duration runsAfter) {

    static final ScheduledMethod NONE = new ScheduledMethod(List.of(), Map.of(), Duration.ZERO);

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledMethod.class);

    /** Applications write {@code Long.MAX_VALUE} for a time that never comes. */
    private static final Duration FOREVER = Duration.ofDays(36_500);

    /** @throws IllegalArgumentException if an annotation is invalid; the message says why */
    static ScheduledMethod of(
            String name,
            AnnotatedJob method,
            ListableBeanFactory beans,
            StringValueResolver texts,
            JobClient client,
            TimeSource time,
            boolean isSelected) {
        if (!method.method().parameters().isEmpty()) {
            throw method.invalid("has @Scheduled and parameters (expected: no parameters)");
        }
        List<Scheduled> annotations = List.copyOf(method.scheduled());
        List<String> jobs = IntStream.rangeClosed(1, annotations.size())
                .mapToObj(number -> number == 1 ? name : name + "." + number)
                .toList();
        DurableScheduling scheduling = scheduling(method, beans);
        if (scheduling == null) {
            if (isSelected) {
                LOG.warn(
                        "This instance does not run the @Scheduled method '{}', because scheduling is not enabled (cure: @EnableScheduling, unless that is intended)",
                        name);
            }
            return new ScheduledMethod(jobs, Map.of(), null);
        }

        Map<String, JobOptions> schedules = new HashMap<>();
        List<Duration> delays = new ArrayList<>();
        for (int i = 0; i < jobs.size(); i++) {
            ListedSchedule listed = new ListedSchedule(
                    client, time, jobs.get(i), method.method().method());
            ScheduledTask task = ScheduledParser.parse(annotations.get(i), listed, texts);
            JobOptions options = task == null ? null : options(task.getTask(), annotations.get(i), texts);
            if (task != null && options != null) {
                scheduling.list(listed.toScheduledTask(task.getTask()));
                schedules.put(jobs.get(i), options);
                delays.add(initialDelay(task.getTask()));
            }
        }
        return new ScheduledMethod(jobs, schedules, delays.isEmpty() ? null : Collections.min(delays));
    }

    /** Null unless scheduling is enabled. */
    static @Nullable DurableScheduling scheduling(AnnotatedJob method, ListableBeanFactory beans) {
        DurableScheduling found = null;
        for (String name : beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false)) {
            if (!(beans.getBean(name) instanceof DurableScheduling own)) {
                throw method.invalid("would also be run on each instance by the ScheduledAnnotationBeanPostProcessor '"
                        + name + "' (cure: replace that bean with @EnableScheduling)");
            }
            found = own;
        }
        return found;
    }

    /** Null if the task is never due. */
    private static @Nullable JobOptions options(Task task, Scheduled annotation, StringValueResolver texts) {
        if (task instanceof CronTask cron) {
            return cron(cron, DeclaredSchedule.resolve(annotation.zone(), texts));
        }
        Duration delay = initialDelay(task);
        if (delay.compareTo(FOREVER) > 0) {
            return null;
        }
        if (!(task instanceof IntervalTask repeated)
                || repeated.getIntervalDuration().compareTo(FOREVER) > 0) {
            return JobOptions.after(delay);
        }
        Duration period = repeated.getIntervalDuration();
        if (period.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the period is " + Durations.format(period) + " (expected: at least 1ms)");
        }
        JobOptions rhythm = task instanceof FixedDelayTask ? JobOptions.fixedDelay(period) : JobOptions.every(period);
        return new JobOptions(rhythm.schedule(), Durations.format(delay), null, null, null);
    }

    /** Always names the zone, because a scheduler in another process may have another one. */
    private static @Nullable JobOptions cron(CronTask task, String zoneName) {
        ZoneId zone = zoneName.isEmpty()
                ? ZoneId.systemDefault()
                : StringUtils.parseTimeZoneString(zoneName).toZoneId();
        JobOptions options = JobOptions.springCron(task.getExpression(), zone);
        Instant now = TimeSource.system().now();
        // The 31st of February is a common way to disable a schedule.
        return TriggerTimes.of(options.schedule(), "0s", null, null, now, zone).next(now, 0) == null ? null : options;
    }

    private static Duration initialDelay(Task task) {
        if (task instanceof IntervalTask repeated) {
            return repeated.getInitialDelayDuration();
        }
        return task instanceof OneTimeTask once ? once.getInitialDelayDuration() : Duration.ZERO;
    }
}
