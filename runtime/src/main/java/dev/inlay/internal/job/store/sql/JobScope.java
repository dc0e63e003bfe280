package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.SqlProduct;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The rows of one scheduler in the {@link JobTables}. Schedulers that share tables keep apart by a prefix of the keys of jobs, the names of
 * queues and the ids of replicas. So each statement must be limited by one of those, or by a range of them.
 *
 * @param jobs the name of the table of jobs. Like the next one it becomes a part of statements, so the caller must have checked it
 * @param replicas the name of the table of replicas
 * @param afterAllKeys follows the first character of every key and id
 */
public record JobScope(SqlProduct product, String jobs, String replicas, String keyPrefix, String afterAllKeys) {

    private static final String LAST_OF_UNICODE = Character.toString(Character.MAX_CODE_POINT);

    /** In a database with Unicode. */
    public JobScope(SqlProduct product, String jobs, String replicas, String keyPrefix) {
        this(product, jobs, replicas, keyPrefix, LAST_OF_UNICODE);
    }

    /** One application in the tables of a cluster. */
    public static JobScope ofApplication(
            SqlProduct product, String tablePrefix, String namespace, String appId, boolean hasUnicode) {
        return new JobScope(
                product,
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

    /** Whether several replicas can share the database. SQLite has one writer at a time. */
    public boolean isShared() {
        return product != SqlProduct.SQLITE;
    }

    JobDialect dialect() {
        return product == SqlProduct.MYSQL ? new MySqlJobDialect(this) : new ConflictClauseDialect(this);
    }
}
