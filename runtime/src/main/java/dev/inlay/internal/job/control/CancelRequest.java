package dev.inlay.internal.job.control;

/** The job to cancel, and the method in whose history that is recorded. */
public record CancelRequest(String job, String method, HistoryLimits limits) {}
