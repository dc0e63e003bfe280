package dev.inlay.internal.job.run;

import dev.inlay.internal.job.control.RunSizes;
import dev.inlay.job.JobRun;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.event.Level;

/** The latest lines that a run has logged. Thread-safe. */
final class RunLog {

    static final long MAX_SIZE = 9000;

    private static final int MAX_MESSAGE = 1000;

    private final Deque<JobRun.LogLine> lines = new ArrayDeque<>(0);
    private long size;

    synchronized void add(Instant time, Level level, String message) {
        JobRun.LogLine line = new JobRun.LogLine(time, level, FailureText.shorten(message, MAX_MESSAGE));
        lines.addLast(line);
        size += RunSizes.of(line);
        while (size > MAX_SIZE) {
            size -= RunSizes.of(lines.removeFirst());
        }
    }

    /** As many as fit the size, the oldest first. */
    synchronized List<JobRun.LogLine> latest(long maxSize) {
        List<JobRun.LogLine> all = List.copyOf(lines);
        int first = 0;
        for (long rest = size; rest > maxSize; first++) {
            rest -= RunSizes.of(all.get(first));
        }
        return all.subList(first, all.size());
    }
}
