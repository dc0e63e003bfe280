package dev.inlay.job.internal.sql;

import java.util.List;

/**
 * The columns of a scheduler's tables in version 1. Times are microseconds since 1970.
 *
 * <p>The queue of a job says who may trigger it: {@code scheduled} any replica when it is due, {@code replica:<run>} only the
 * one that has claimed it, {@code target:<target>} one with an application that accepts it, {@code failed} nobody (see {@link
 * FailedRows}). {@link dev.inlay.job.internal.store.QueueNames} has the queues of methods, and {@link SqlDocuments} the rows that are no jobs.
 *
 * @param text the type of text that is ordered by bytes, so that all keys with a prefix are neighbours
 * @param bytes the type of binary data
 */
public record JobTables(String text, String bytes) {

    public static final JobTables SQLITE = new JobTables("text", "blob");
    public static final JobTables POSTGRESQL = new JobTables("text collate \"C\"", "bytea");

    /** The statements that create tables with these names, which may have a schema. */
    public List<String> create(String jobs, String replicas) {
        return List.of(
                "create table if not exists " + replicas + " (id " + text
                        + " primary key, run bigint not null, address text not null, renewals bigint not null)",
                "create table if not exists " + jobs + " (job_key " + text
                        + " primary key, generation bigint not null, queue " + text
                        + " not null, due_at bigint not null, tick_at bigint not null,"
                        + " created_at bigint not null, triggered int not null, failures int not null, definition "
                        + bytes + " not null, data " + bytes + ")",
                "create index if not exists " + jobs.substring(jobs.indexOf('.') + 1) + "_queue on " + jobs
                        + " (queue, due_at)");
    }
}
