package dev.inlay.internal.schedule;

/** What a job calls. */
public sealed interface JobTarget {

    /** The application that has scheduled the job. */
    JobTarget APPLICATION = new Application();

    /** The target of an actor's reminders. */
    static JobTarget actor(String type, String id) {
        return new Actor(type, id);
    }

    /** The application that has scheduled the job. */
    record Application() implements JobTarget {}

    /** An actor; its jobs are reminders. */
    record Actor(String type, String id) implements JobTarget {}
}
