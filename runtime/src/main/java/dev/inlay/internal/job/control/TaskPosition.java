package dev.inlay.internal.job.control;

import dev.inlay.internal.job.store.JobListing;
import dev.inlay.job.TaskState;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The place of a task in the result of a search. A page token names the place after which the page begins.
 *
 * @param tie orders the tasks with the same time: the name of a queue, the rank in that queue and the key, or else any unique text
 */
record TaskPosition(TaskState state, Instant time, String tie) implements Comparable<TaskPosition> {

    private static final String SEPARATOR = "\n";
    private static final int RANK_DIGITS = 8;

    static TaskPosition inQueue(TaskState state, JobListing.Step step) {
        return new TaskPosition(
                state,
                step.job().at(),
                step.job().queue()
                        + SEPARATOR
                        + HexFormat.of().toHexDigits(step.next().skipped())
                        + step.next().previousKey());
    }

    /** Where a queue continues after this position. */
    JobListing.Place placeIn(String queue) {
        String own = queue + SEPARATOR;
        if (tie.startsWith(own)) {
            int key = Math.min(tie.length(), own.length() + RANK_DIGITS);
            return new JobListing.Place(
                    time, Math.max(0, HexFormat.fromHexDigits(tie, own.length(), key)), tie.substring(key));
        }
        boolean hasPassed = own.compareTo(tie) < 0;
        return JobListing.Place.at(hasPassed ? time.plus(isLatestFirst() ? -1 : 1, ChronoUnit.MICROS) : time);
    }

    private boolean isLatestFirst() {
        return state == TaskState.FAILED || state == TaskState.SUCCEEDED;
    }

    /** @param other null for the beginning */
    boolean isAfter(@Nullable TaskPosition other) {
        return other == null || compareTo(other) > 0;
    }

    @Override
    public int compareTo(TaskPosition other) {
        int order = state.compareTo(other.state);
        if (order == 0) {
            order = isLatestFirst() ? other.time.compareTo(time) : time.compareTo(other.time);
        }
        return order == 0 ? tie.compareTo(other.tie) : order;
    }

    String token() {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((state + " " + time + " " + tie).getBytes(StandardCharsets.UTF_8));
    }

    /** Null for the first page. */
    static @Nullable TaskPosition parse(String token) {
        if (token.isEmpty()) {
            return null;
        }
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8).split(" ", 3);
            return new TaskPosition(TaskState.valueOf(parts[0]), Instant.parse(parts[1]), parts[2]);
        } catch (IllegalArgumentException | DateTimeParseException | ArrayIndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "the page token is invalid (expected: the nextPageToken of the previous page)", e);
        }
    }
}
