package dev.inlay.internal.job.control;

import dev.inlay.job.JobRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an instance reports about its runs, about once a second while it has some.
 *
 * @param instance differs for each start
 * @param active null if that is as in the previous report
 * @param ended since the previous report
 * @param texts those of the tasks that have succeeded, by the ids of their runs
 * @param isFirst whether to look for the runs of instances that have crashed
 */
public record RunReport(
        String instance,
        @Nullable Active active,
        List<JobRun> ended,
        Map<String, TaskText> texts,
        HistoryLimits limits,
        boolean isFirst) {

    /** An instance repeats what is active at least this often. */
    public static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /**
     * @param running by the ids of their triggers
     * @param waiting how many jobs of each method wait in the instance
     * @param texts those of the running tasks whose rows a duplicate can overwrite, by the ids of their triggers
     */
    public record Active(Map<String, JobRun> running, Map<String, Integer> waiting, Map<String, TaskText> texts) {

        public static final Active NONE = new Active(Map.of(), Map.of(), Map.of());

        /** The documents that 29c4e4d7 has stored have no texts. */
        public Active {
            texts = Objects.requireNonNullElse(texts, Map.of());
        }
    }
}
