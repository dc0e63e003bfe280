package dev.inlay.spring.internal.report;

/**
 * Stored work that no running instance can do.
 *
 * @param name that of the method, job, actor type or workflow
 * @param problem a sentence without its full stop
 * @param cure the end of a sentence
 */
public record Finding(Kind kind, String name, String problem, String cure) {

    /** A search for stored work stops at this number. */
    static final int MAX_COUNT = 100;

    /** Its names are part of the dashboard's protocol. */
    public enum Kind {
        TASKS,
        JOBS,
        DORMANT_SCHEDULE,
        ACTORS,
        WORKFLOWS,
        UNREADABLE
    }

    static String count(int count, String noun) {
        return (count >= MAX_COUNT ? "at least " : "") + count + " " + noun + (count == 1 ? "" : "s");
    }
}
