package dev.inlay.internal.job.control;

import dev.inlay.job.JobRun;
import java.util.Objects;

/** Estimates the characters in the JSON of runs, for the limits of buffers and messages. */
public final class RunSizes {

    private static final int RUN_WITHOUT_TEXTS = 300;
    private static final int LINE_WITHOUT_TEXT = 60;

    private RunSizes() {}

    public static long of(JobRun run) {
        JobRun.Progress progress = run.progress();
        return ofOutput(run)
                + RUN_WITHOUT_TEXTS
                + run.job().length()
                + run.method().length()
                + (progress == null ? 0 : progress.message().length());
    }

    public static long of(JobRun.LogLine line) {
        return (long) LINE_WITHOUT_TEXT + line.message().length();
    }

    /** Only the failure and the log. */
    public static long ofOutput(JobRun run) {
        return Objects.toString(run.failure(), "").length()
                + run.log().stream().mapToLong(RunSizes::of).sum();
    }
}
