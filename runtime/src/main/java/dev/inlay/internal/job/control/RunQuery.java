package dev.inlay.internal.job.control;

import dev.inlay.job.JobRun;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Selects runs.
 *
 * @param job null for all of the method
 * @param maxAge runs that have ended before are left out, although they may still be stored
 */
public record RunQuery(String method, @Nullable String job, boolean onlyFailed, int limit, Duration maxAge) {

    public static final int MAX_LIMIT = 1000;

    boolean matches(JobRun run) {
        return run.method().equals(method)
                && (job == null || job.equals(run.job()))
                && (!onlyFailed || RunHistory.isFailure(run));
    }
}
