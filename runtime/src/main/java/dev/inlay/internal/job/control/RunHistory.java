package dev.inlay.internal.job.control;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.job.JobRun;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The runs that have ended. Each method has a log of its failures and one of its other runs, with a line of JSON for each. A log is stored
 * in segments, so that a burst costs a few writes a second instead of one for each run. The key of a segment ends with its inverted
 * offset in the log: the newest is the first, and the limit of the size is a range of keys.
 *
 * <p>A third log has a short line for each success of a task with a key or a label, so that a search finds the task for longer.
 */
public final class RunHistory {

    /** A smaller segment is extended. That writes it again, so the size is small. */
    private static final int MIN_SEGMENT = 4 << 10;

    private static final int MAX_SEGMENT = 128 << 10;
    private static final int SEGMENTS_PER_READ = 8;
    private static final int OFFSET_DIGITS = 16;

    /** So many runs are mostly within the two newest segments. */
    private static final int FEW_RUNS = 20;

    /** Segments are small unless many runs end in one second. */
    static final int SEGMENTS_PER_SEARCH = 16;

    private static final Pattern SEGMENT_END = Pattern.compile("/[a-z]+/[0-9a-f]*$");

    /** The logs of a method. */
    enum Log {
        FAILED,
        OTHER,
        FOUND;

        String folder() {
            return "/" + name().toLowerCase(Locale.ROOT) + "/";
        }

        long maxBytes(HistoryLimits limits) {
            return this == FOUND ? limits.maxBytes() * 10 : limits.maxBytes() / 2;
        }
    }

    /**
     * A line of {@link Log#FOUND}, and what a search needs of the other lines, which are a {@link JobRun} with the field {@code task}.
     *
     * @param state null in the log that has only successes
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Success(
            String id,
            String job,
            JobRun.@Nullable State state,
            int attempt,
            Instant started,
            Duration duration,
            @Nullable TaskText task) {

        Instant ended() {
            return started.plus(duration);
        }

        boolean hasSucceeded() {
            return state == null || state == JobRun.State.SUCCEEDED;
        }
    }

    /** A line of the other logs. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Line(@JsonUnwrapped JobRun run, @Nullable TaskText task) {}

    private record LogOfMethod(String method, Log log) {}

    private RunHistory() {}

    static boolean isFailure(JobRun run) {
        return run.state() == JobRun.State.FAILED || run.state() == JobRun.State.LOST;
    }

    /** What the keys of the segments begin with. */
    static String log(ApplicationStore store, String method, Log log) {
        return store.key(SchedulerDocuments.RUNS, method) + log.folder();
    }

    /** Whether a segment has only successes that are also in another log for a while. A store that is full deletes those first. */
    public static boolean isForSearches(String segment) {
        String folder = Log.FOUND.folder();
        return segment.startsWith(folder, segment.length() - OFFSET_DIGITS - folder.length());
    }

    /** The method of a log or of a segment. */
    static String methodOf(ApplicationStore store, String key) {
        return SEGMENT_END
                .matcher(key.substring(store.all(SchedulerDocuments.RUNS).from().length()))
                .replaceFirst("");
    }

    /** Those that have a history. It reads one segment of each log. */
    static Flux<String> methods(ApplicationStore store) {
        KeyRange all = store.all(SchedulerDocuments.RUNS);
        Function<KeyRange, Mono<String>> firstLog = range -> store.documents()
                .read(range, 1)
                .filter(found -> !found.isEmpty())
                .map(found -> found.get(0).key())
                .map(key -> key.substring(0, key.length() - OFFSET_DIGITS));
        return firstLog.apply(all)
                .expand(log -> firstLog.apply(all.after(log)))
                .map(log -> methodOf(store, log))
                .distinct();
    }

    private static String key(String log, long offset) {
        return log + HexFormat.of().toHexDigits(~offset);
    }

    /**
     * A repeated call stores the runs again, and readers skip the copies.
     *
     * @param texts those of the tasks that have succeeded, by the ids of their runs
     */
    static Mono<Void> append(
            ApplicationStore store, List<JobRun> runs, Map<String, TaskText> texts, HistoryLimits limits) {
        Map<LogOfMethod, List<String>> byLog = new HashMap<>();
        BiConsumer<LogOfMethod, String> add = (log, line) ->
                byLog.computeIfAbsent(log, absent -> new ArrayList<>()).add(line);
        for (JobRun run : runs) {
            TaskText text = texts.get(run.id());
            boolean isIndexed = text != null && text.hasKeyOrLabel();
            if (isIndexed) {
                add.accept(
                        new LogOfMethod(run.method(), Log.FOUND),
                        SchedulerDocuments.encode(new Success(
                                run.id(), run.job(), null, run.attempt(), run.started(), run.duration(), text)));
            }
            String line = SchedulerDocuments.encode(new Line(run, isIndexed ? null : text));
            add.accept(new LogOfMethod(run.method(), isFailure(run) ? Log.FAILED : Log.OTHER), line);
        }
        return Flux.fromIterable(byLog.entrySet())
                .concatMap(log -> Flux.fromIterable(segments(log.getValue(), limits))
                        .concatMap(lines -> appendSegment(store, log.getKey(), lines, limits)))
                .then();
    }

    /** Small enough that the deletion of one leaves most of a log. */
    private static long maxSegment(HistoryLimits limits) {
        return Math.min(MAX_SEGMENT, limits.maxBytes() / 8);
    }

    private static List<String> segments(List<String> runs, HistoryLimits limits) {
        List<String> segments = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        for (String run : runs) {
            if (!lines.isEmpty() && lines.length() >= maxSegment(limits)) {
                segments.add(lines.toString());
                lines.setLength(0);
            }
            lines.append(run).append('\n');
        }
        segments.add(lines.toString());
        return segments;
    }

    private static Mono<Void> appendSegment(
            ApplicationStore store, LogOfMethod target, String lines, HistoryLimits limits) {
        String log = log(store, target.method(), target.log());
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
            long keptFrom = Math.min(offset, end + bytes(lines) - target.log().maxBytes(limits));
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
                && SchedulerDocuments.decode(segment.key(), lines.substring(0, lines.indexOf('\n')), Success.class)
                        .ended()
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
        String log = log(store, query.method(), ofFailures ? Log.FAILED : Log.OTHER);
        int pageSize = job == null && query.limit() <= FEW_RUNS ? 2 : SEGMENTS_PER_READ;
        return lines(store, log, text -> text.contains(mark), pageSize, JobRun.class)
                .filter(run -> query.matches(run) && !endOf(run).isBefore(oldest))
                .distinct(JobRun::id);
    }

    /**
     * The lines of a log, the one that was stored last first.
     *
     * @param mayMatch gets each segment, and then each line of the segments that it has accepted
     */
    static <T> Flux<T> lines(
            ApplicationStore store, String log, Predicate<String> mayMatch, int pageSize, Class<T> type) {
        return store.documents()
                .scan(KeyRange.of(log), pageSize)
                .filter(segment -> mayMatch.test(segment.content()))
                .concatMap(
                        segment -> {
                            List<String> lines = new ArrayList<>(
                                    segment.content().lines().filter(mayMatch).toList());
                            Collections.reverse(lines);
                            return Flux.fromIterable(lines)
                                    .map(line -> SchedulerDocuments.decode(segment.key(), line, type));
                        },
                        0);
    }
}
