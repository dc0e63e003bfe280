package dev.inlay.internal.schedule;

import dev.inlay.scheduler.FailurePolicy;
import org.jspecify.annotations.Nullable;

/**
 * A job, as its creator has written it: times stay in Dapr's text formats, which {@link TriggerTimes} reads.
 *
 * @param key what it calls, and its name
 * @param schedule when it is triggered again: a cron expression with seconds, {@code @every 5m} or {@code @daily}; null if it
 *     is triggered once
 * @param dueTime when it is triggered first: a point in time (RFC 3339) or a duration from now; null for the first time of
 *     the schedule
 * @param ttl when it expires, in the same formats; null for never
 * @param repeats how often it is triggered; null for no limit
 * @param failurePolicy null for the default
 */
public record JobSpec(
        JobKey key,
        @Nullable String schedule,
        @Nullable String dueTime,
        @Nullable String ttl,
        @Nullable Integer repeats,
        JobData data,
        @Nullable FailurePolicy failurePolicy) {}
