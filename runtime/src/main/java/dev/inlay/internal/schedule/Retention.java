package dev.inlay.internal.schedule;

/**
 * How many failed triggers are kept. Past a limit, the oldest are discarded.
 *
 * @param bytes the sum of their sizes, with their data
 */
public record Retention(int count, long bytes) {}
