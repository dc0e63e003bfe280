package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.store.sql.JobScope;
import dev.inlay.internal.job.store.sql.JobTables;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.sql.VersionMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The tables of the scheduler, with their version. */
final class SchedulerSchema {

    private static final String JOBS = "inlay_jobs";
    private static final String REPLICAS = "inlay_scheduler_replicas";
    private static final SqlDialect POSTGRESQL = SqlDialect.postgresql(5317500600001L);

    private SchedulerSchema() {}

    static JobScope scope(Dialect dialect) {
        return new JobScope(
                dialect == Dialect.POSTGRESQL ? SqlProduct.POSTGRESQL : SqlProduct.SQLITE, JOBS, REPLICAS, "");
    }

    /** Creates or migrates the tables. Fails if they are newer. */
    static void migrate(Connection connection, Dialect dialect, String url) throws SQLException {
        boolean isFile = dialect == Dialect.SQLITE;
        // The URL of a server may contain a password.
        SqlFormat format = new SqlFormat(
                "the table " + JOBS + (isFile ? " in " + url : ""),
                VersionMark.rows("inlay_scheduler_version", "version"),
                List.of((isFile ? JobTables.SQLITE : JobTables.POSTGRESQL).create(JOBS, REPLICAS)));
        try {
            new BlockingMigrator(connection, isFile ? SqlDialect.SQLITE : POSTGRESQL, format).migrate();
        } catch (NewerFormatException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }
}
