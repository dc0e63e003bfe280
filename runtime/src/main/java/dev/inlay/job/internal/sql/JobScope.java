package dev.inlay.job.internal.sql;

import dev.inlay.internal.sql.Row;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The rows of one scheduler in the {@link JobTables}. Schedulers that share tables keep apart by a prefix of the keys of jobs, the names of
 * queues and the ids of replicas. So each statement must be limited by one of those, or by a range of them.
 *
 * @param isPostgres false for SQLite
 * @param jobs the name of the table of jobs. Like the next one it becomes a part of statements, so the caller must have checked it
 * @param replicas the name of the table of replicas
 * @param afterAllKeys follows the first character of every key and id
 */
public record JobScope(boolean isPostgres, String jobs, String replicas, String keyPrefix, String afterAllKeys) {

    private static final String LAST_OF_UNICODE = Character.toString(Character.MAX_CODE_POINT);

    /** In a database with Unicode. */
    public JobScope(boolean isPostgres, String jobs, String replicas, String keyPrefix) {
        this(isPostgres, jobs, replicas, keyPrefix, LAST_OF_UNICODE);
    }

    /** One application in the tables of a cluster on PostgreSQL. */
    public static JobScope ofApplication(String tablePrefix, String namespace, String appId, boolean hasUnicode) {
        return new JobScope(
                true,
                tablePrefix + "jobs",
                tablePrefix + "scheduler_replicas",
                encode(namespace) + "/" + encode(appId) + "/",
                hasUnicode ? LAST_OF_UNICODE : "~");
    }

    /** Without slashes, so that no application's prefix begins with another one. */
    private static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** A key, queue or id as it is stored. */
    String stored(String key) {
        return keyPrefix + key;
    }

    /** Reads a column that was {@linkplain #stored stored} with the prefix. */
    String key(Row row, String column) {
        return row.require(column, String.class).substring(keyPrefix.length());
    }

    /** Ends a query that locks its rows, and leaves out those of other transactions. SQLite has one writer at a time. */
    String skipLocked() {
        return isPostgres ? " for update skip locked" : "";
    }
}
