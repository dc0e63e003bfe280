package dev.inlay.dashboard.internal.page;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a history that belong together, such as all attempts of an activity. {@link WorkflowHistory} fills it. Not thread-safe. */
final class WorkflowStep {

    enum Kind {
        ACTIVITY,
        TIMER,
        CHILD,
        SIGNAL,
        UPDATE,
        /** What has happened to the whole workflow, such as a suspension. */
        EVENT
    }

    enum Status {
        RUNNING,
        /** A timer, or the back-off before the next attempt. */
        WAITING,
        COMPLETED,
        FAILED,
        FIRED,
        /** A timer that nothing waits for any more. */
        CANCELED,
        /** It was open when the workflow ended. */
        ABANDONED,
        /** A raised event that the code has not seen yet. */
        PENDING,
        RECEIVED,
        /** A signal that no method has taken. */
        IGNORED,
        /** An update that has thrown an exception. */
        REJECTED,
        RECORDED
    }

    /** An attempt, a back-off, or the whole of another step. */
    static final class Part {
        final Instant start;
        final boolean isBackoff;
        Status status;

        /** Of an attempt. There are gaps where attempts have been overwritten. */
        int number;

        @Nullable Instant end;

        /** When a timer is to fire. */
        @Nullable Instant due;

        @Nullable FailureView failure;

        Part(Instant start, Status status, boolean isBackoff) {
            this.start = start;
            this.status = status;
            this.isBackoff = isBackoff;
        }

        /** The first outcome counts: a result that comes after the timeout changes nothing. */
        boolean finish(Status outcome, Instant time, @Nullable FailureView cause) {
            if (end != null) {
                return false;
            }
            status = outcome;
            end = time;
            failure = cause;
            return true;
        }
    }

    final Kind kind;
    final String name;

    /** Of its first event, from which it can be rerun; null if it is no task. */
    final @Nullable Integer eventId;

    final String input;
    final List<Part> parts = new ArrayList<>();
    String result = "";

    /** The application that runs it; empty for that of the workflow. */
    String appId = "";

    String childId = "";

    WorkflowStep(Kind kind, String name, @Nullable Integer eventId, String input) {
        this.kind = kind;
        this.name = name;
        this.eventId = eventId;
        this.input = input;
    }

    Part begin(Instant start, Status status, boolean isBackoff) {
        Part part = new Part(start, status, isBackoff);
        part.number = (parts.isEmpty() ? 0 : last().number) + (isBackoff ? 0 : 1);
        parts.add(part);
        return part;
    }

    Part last() {
        return parts.get(parts.size() - 1);
    }

    List<Part> attempts() {
        return parts.stream().filter(part -> !part.isBackoff).toList();
    }

    /** After a back-off that has ended without another attempt, the last attempt decides. */
    Part outcome() {
        List<Part> attempts = attempts();
        return last().end == null ? last() : attempts.get(attempts.size() - 1);
    }
}
