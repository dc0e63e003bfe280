package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.page.WorkflowStep.Kind;
import dev.inlay.dashboard.internal.page.WorkflowStep.Part;
import dev.inlay.dashboard.internal.page.WorkflowStep.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Places the steps of a workflow on the time between its creation and its end, or now. */
record WorkflowTimeline(Instant from, Instant until) {

    /** Of each step, the latest ones are shown. */
    private static final int MAX_ATTEMPTS = 10;

    /** In per cent, so that a short step can be seen. */
    private static final double MIN_WIDTH = 0.6;

    /**
     * A step.
     *
     * @param eventId from which it can be rerun; null if it cannot
     * @param appId empty unless another application runs it
     * @param link to a child; otherwise empty
     * @param due when a timer fires, or the next attempt begins
     * @param failure of its last attempt, unless a later one has begun
     * @param attempts the latest ones, if there are several
     */
    record Row(
            Kind kind,
            String name,
            @Nullable Integer eventId,
            Status status,
            Instant start,
            long millis,
            String appId,
            String childId,
            String link,
            @Nullable Instant due,
            String input,
            String result,
            @Nullable FailureView failure,
            int attemptCount,
            List<Attempt> attempts,
            List<Bar> bars) {}

    /** @param backoffMillis the delay after it; null if none has followed */
    record Attempt(
            int number,
            Status status,
            Instant start,
            long millis,
            String error,
            @Nullable Long backoffMillis) {}

    /** Its left edge and its width are in per cent of the whole time. */
    record Bar(double left, double width, Status status) {}

    Row row(WorkflowStep step, String link) {
        List<Part> attempts = step.attempts();
        Part outcome = step.outcome();
        Instant start = step.parts.get(0).start;
        return new Row(
                step.kind,
                Excerpts.ofName(step.name),
                step.eventId,
                outcome.status,
                start,
                millis(start, endOf(step.last())),
                Excerpts.ofName(step.appId),
                Excerpts.ofName(step.childId),
                link,
                outcome.due,
                Excerpts.ofPayload(step.input),
                Excerpts.ofPayload(step.result),
                attempts.get(attempts.size() - 1).failure,
                step.last().number,
                step.parts.size() > 1 ? latest(attemptsOf(step), MAX_ATTEMPTS) : List.of(),
                latest(step.parts, 4 * MAX_ATTEMPTS).stream().map(this::bar).toList());
    }

    private List<Attempt> attemptsOf(WorkflowStep step) {
        List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < step.parts.size(); i++) {
            Part part = step.parts.get(i);
            if (!part.isBackoff) {
                Part next = i + 1 < step.parts.size() ? step.parts.get(i + 1) : part;
                Instant due = next.due;
                FailureView failure = part.failure;
                attempts.add(new Attempt(
                        part.number,
                        part.status,
                        part.start,
                        millis(part.start, endOf(part)),
                        failure == null ? "" : Excerpts.ofName(failure.message()),
                        due == null ? null : millis(next.start, due)));
            }
        }
        return attempts;
    }

    private static <T> List<T> latest(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private Bar bar(Part part) {
        double left = Math.min(percent(part.start), 100 - MIN_WIDTH);
        return new Bar(left, Math.max(MIN_WIDTH, percent(endOf(part)) - left), part.status);
    }

    private double percent(Instant time) {
        return Math.min(100, Math.round(10_000.0 * millis(from, time) / Math.max(1, millis(from, until))) / 100.0);
    }

    private Instant endOf(Part part) {
        return Objects.requireNonNullElse(part.end, until);
    }

    /** The clocks of two instances can differ. */
    private static long millis(Instant start, Instant end) {
        return Math.max(0, Duration.between(start, end).toMillis());
    }
}
