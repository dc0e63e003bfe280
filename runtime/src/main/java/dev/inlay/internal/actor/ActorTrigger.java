package dev.inlay.internal.actor;

import dev.inlay.internal.schedule.JobData;
import dev.inlay.message.MessageHeaders;

/**
 * A reminder or timer that is due.
 *
 * @param name its name
 * @param kind whether it is a reminder or a timer
 * @param data what it was created with
 * @param dueTime when it was due first, as its creator has written it; empty if that is not known
 * @param period its period, as its creator has written it; empty if that is not known
 * @param callback the method for timers to call; empty for reminders
 * @param headers identify the turn, as those of a call do
 */
public record ActorTrigger(
        String name, Kind kind, JobData data, String dueTime, String period, String callback, MessageHeaders headers) {

    /** A trigger without headers. */
    public ActorTrigger(String name, Kind kind, JobData data, String dueTime, String period, String callback) {
        this(name, kind, data, dueTime, period, callback, MessageHeaders.empty());
    }

    ActorTrigger withHeaders(MessageHeaders newHeaders) {
        return new ActorTrigger(name, kind, data, dueTime, period, callback, newHeaders);
    }

    /** The method that an application with HTTP receives it at. */
    String method() {
        return (kind == Kind.TIMER ? "timer/" : "remind/") + name;
    }

    /** A reminder. The scheduler does not say when it was due first, nor its period. */
    public static ActorTrigger reminder(String name, JobData data) {
        return new ActorTrigger(name, Kind.REMINDER, data, "", "", "");
    }

    /** A timer. */
    static ActorTrigger of(ActorTimer timer) {
        return new ActorTrigger(
                timer.name(), Kind.TIMER, timer.data(), timer.dueTime(), timer.period(), timer.callback());
    }

    /** What is due. */
    public enum Kind {
        REMINDER,
        TIMER
    }
}
