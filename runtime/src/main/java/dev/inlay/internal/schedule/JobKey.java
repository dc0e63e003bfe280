package dev.inlay.internal.schedule;

/**
 * Identifies a job within its namespace and, if it is not a reminder, within its application.
 *
 * @param target what it calls
 * @param name its name, unique for the target
 */
public record JobKey(JobTarget target, String name) {}
