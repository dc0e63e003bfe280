package dev.inlay.job;

import java.util.Map;

/**
 * The result of {@link JobClient#count}.
 *
 * @param total the number of tasks and jobs
 * @param byMethod the same for each method that has some, by its name
 * @param isComplete false if there may be more, because counting stops after about 10,000
 */
public record TaskCount(long total, Map<String, Long> byMethod, boolean isComplete) {}
