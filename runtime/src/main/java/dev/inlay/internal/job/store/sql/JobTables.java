package dev.inlay.internal.job.store.sql;

import java.util.List;

/**
 * The columns of a scheduler's tables in version 1. Times are microseconds since 1970.
 *
 * <p>The queue of a job says who may trigger it: {@code scheduled} any replica when it is due, {@code replica:<run>} only the
 * one that has claimed it, {@code target:<target>} one with an application that accepts it, {@code failures:<method>} nobody (see {@link
 * dev.inlay.internal.job.store.FailedJobs}). {@link dev.inlay.internal.job.store.QueueNames} has the queues of methods, and {@link SqlDocuments} the rows that are no jobs.
 *
 * @param text the type of text that is ordered by bytes, so that all keys with a prefix are neighbours
 * @param bytes the type of binary data
 */
public record JobTables(String text, String bytes) {

    public static final JobTables SQLITE = new JobTables("text", "blob");
    public static final JobTables POSTGRESQL = new JobTables("text collate \"C\"", "bytea");

    /** Each statement commits, so each creates a whole table and can be repeated. Texts are bytes, which have no collation. */
    public static List<String> createInMySql(String jobs, String replicas) {
        return List.of("""
                create table if not exists %s (
                  id varbinary(3072) not null primary key,
                  run bigint not null,
                  address text character set utf8mb4 not null,
                  renewals bigint not null
                ) engine = InnoDB row_format = dynamic""".formatted(replicas), """
                create table if not exists %s (
                  job_key varbinary(3072) not null primary key,
                  generation bigint not null,
                  queue varbinary(3064) not null,
                  due_at bigint not null,
                  tick_at bigint not null,
                  created_at bigint not null,
                  triggered int not null,
                  failures int not null,
                  definition longblob not null,
                  data longblob,
                  index by_queue (queue, due_at)
                ) engine = InnoDB row_format = dynamic""".formatted(jobs));
    }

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
