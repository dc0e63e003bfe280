package dev.inlay.dashboard.internal.page;

import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * How many runs have ended, and how many of them have failed, in each of equal periods up to now.
 *
 * @param highest the most runs in one period
 */
record RunChart(Instant from, Instant to, long periodMillis, int highest, List<Bar> bars) {

    private static final int BARS = 60;
    private static final long[] PERIOD_SECONDS = {1, 10, 60, 300, 1800, 10_800};

    record Bar(Instant start, int runs, int failed) {}

    /** Null if no run has ended. The bars begin with the oldest run, because the history says nothing about earlier periods. */
    static @Nullable RunChart of(List<JobApi.Run> runs, Instant now) {
        List<JobApi.Run> ended = runs.stream().filter(JobApi.Run::hasEnded).toList();
        if (ended.isEmpty()) {
            return null;
        }
        LongSummaryStatistics ends = ended.stream().mapToLong(RunChart::endOf).summaryStatistics();
        // The clock of an application may be ahead.
        long span = Math.max(ends.getMax(), now.getEpochSecond()) - ends.getMin();
        long period = LongStream.of(PERIOD_SECONDS)
                .filter(seconds -> seconds * BARS > span)
                .findFirst()
                .orElse(span / BARS + 1);
        Map<Long, List<JobApi.Run>> byBar =
                ended.stream().collect(Collectors.groupingBy(run -> (endOf(run) - ends.getMin()) / period));
        Instant from = Instant.ofEpochSecond(ends.getMin());
        List<Bar> bars = LongStream.rangeClosed(0, span / period)
                .mapToObj(number -> {
                    List<JobApi.Run> some = byBar.getOrDefault(number, List.of());
                    return new Bar(from.plusSeconds(number * period), some.size(), (int)
                            some.stream().filter(JobApi.Run::hasFailed).count());
                })
                .toList();
        return new RunChart(
                from,
                from.plusSeconds(span),
                period * 1000,
                bars.stream().mapToInt(Bar::runs).max().orElseThrow(),
                bars);
    }

    private static long endOf(JobApi.Run run) {
        return run.startTime().plusMillis(run.durationMillis()).getEpochSecond();
    }
}
