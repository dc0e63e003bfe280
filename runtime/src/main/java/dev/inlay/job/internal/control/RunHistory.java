package dev.inlay.job.internal.control;

import dev.inlay.job.JobRun;
import dev.inlay.job.internal.store.DocumentStore;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.SchedulerDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The runs that have ended. Each method has a log of its failures and one of its other runs, with a line of JSON for each. A log is stored
 * in segments, so that a burst costs a few writes a second instead of one for each run. The key of a segment ends with its inverted
 * offset in the log: the newest is the first, and the limit of the size is a range of keys.
 */
final class RunHistory {

    /** A smaller segment is extended. That writes it again, so the size is small. */
    private static final int MIN_SEGMENT = 4 << 10;

    private static final int MAX_SEGMENT = 128 << 10;
    private static final int SEGMENTS_PER_READ = 8;
    private static final int OFFSET_DIGITS = 16;

    /** So many runs are mostly within the two newest segments. */
    private static final int FEW_RUNS = 20;

    private RunHistory() {}

    static boolean isFailure(JobRun run) {
        return run.state() == JobRun.State.FAILED || run.state() == JobRun.State.LOST;
    }

    private static String log(ApplicationStore store, String method, boolean ofFailures) {
        return store.key(SchedulerDocuments.RUNS, method) + (ofFailures ? "/failed/" : "/other/");
    }

    private static String key(String log, long offset) {
        return log + HexFormat.of().toHexDigits(~offset);
    }

    /** A repeated call stores the runs again, and readers skip the copies. */
    static Mono<Void> append(ApplicationStore store, List<JobRun> runs, HistoryLimits limits) {
        Map<String, List<JobRun>> byMethod = runs.stream().collect(Collectors.groupingBy(JobRun::method));
        Map<String, List<JobRun>> byLog = new HashMap<>();
        byMethod.forEach((method, all) -> all.stream()
                .collect(Collectors.groupingBy(RunHistory::isFailure))
                .forEach((isFailure, some) -> byLog.put(log(store, method, isFailure), some)));
        return Flux.fromIterable(byLog.entrySet())
                .concatMap(log -> Flux.fromIterable(segments(log.getValue(), limits))
                        .concatMap(lines -> appendSegment(store, log.getKey(), lines, limits)))
                .then();
    }

    /** Small enough that the deletion of one leaves most of a log. */
    private static long maxSegment(HistoryLimits limits) {
        return Math.min(MAX_SEGMENT, limits.maxBytes() / 8);
    }

    private static List<String> segments(List<JobRun> runs, HistoryLimits limits) {
        List<String> segments = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        for (JobRun run : runs) {
            if (!lines.isEmpty() && lines.length() >= maxSegment(limits)) {
                segments.add(lines.toString());
                lines.setLength(0);
            }
            lines.append(SchedulerDocuments.encode(run)).append('\n');
        }
        segments.add(lines.toString());
        return segments;
    }

    private static Mono<Void> appendSegment(ApplicationStore store, String log, String lines, HistoryLimits limits) {
        DocumentStore documents = store.documents();
        Instant now = store.time().now();
        KeyRange all = KeyRange.of(log);
        Mono<Boolean> attempt = documents.read(all, 1).flatMap(found -> {
            DocumentStore.Document newest =
                    found.isEmpty() ? new DocumentStore.Document(key(log, 0), "") : found.get(0);
            boolean isExtended = found.isEmpty() || canExtend(newest, limits, now);
            long start = ~HexFormat.fromHexDigitsToLong(newest.key(), log.length(), log.length() + OFFSET_DIGITS);
            long end = start + bytes(newest.content());
            long offset = isExtended ? start : end;
            String before = isExtended ? newest.content() : "";
            long keptFrom = Math.min(offset, end + bytes(lines) - limits.maxBytes() / 2);
            Mono<Void> trim =
                    keptFrom > 0 ? documents.delete(new KeyRange(key(log, keptFrom - 1), all.to())) : Mono.empty();
            return documents
                    .write(key(log, offset), before, before + lines, now.plus(limits.maxAge()))
                    .filter(Boolean::booleanValue)
                    .flatMap(trim::thenReturn);
        });
        return SchedulerDocuments.untilWritten(attempt).then();
    }

    /** A segment expires with its newest run, so its oldest must not be much older. */
    private static boolean canExtend(DocumentStore.Document segment, HistoryLimits limits, Instant now) {
        String lines = segment.content();
        return lines.length() < Math.min(MIN_SEGMENT, maxSegment(limits))
                && endOf(SchedulerDocuments.decode(
                                segment.key(), lines.substring(0, lines.indexOf('\n')), JobRun.class))
                        .isAfter(now.minus(limits.maxAge().dividedBy(8)));
    }

    private static int bytes(String lines) {
        return lines.getBytes(StandardCharsets.UTF_8).length;
    }

    static Instant endOf(JobRun run) {
        return run.started().plus(run.duration());
    }

    /** The matching runs of one log, the one that was stored last first. */
    static Flux<JobRun> read(ApplicationStore store, RunQuery query, boolean ofFailures) {
        String job = query.job();
        // Spares the search for one job from parsing each line.
        String mark = job == null ? "" : SchedulerDocuments.encode(job);
        Instant oldest = store.time().now().minus(query.maxAge());
        return store.documents()
                .scan(
                        KeyRange.of(log(store, query.method(), ofFailures)),
                        job == null && query.limit() <= FEW_RUNS ? 2 : SEGMENTS_PER_READ)
                .concatMap(
                        segment -> {
                            List<String> lines = new ArrayList<>(segment.content()
                                    .lines()
                                    .filter(line -> line.contains(mark))
                                    .toList());
                            Collections.reverse(lines);
                            return Flux.fromIterable(lines)
                                    .map(line -> SchedulerDocuments.decode(segment.key(), line, JobRun.class));
                        },
                        0)
                .filter(run -> query.matches(run) && !endOf(run).isBefore(oldest))
                .distinct(JobRun::id);
    }
}
