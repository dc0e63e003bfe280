package dev.inlay.component.mysql.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SharedPools;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlServer;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Mono;

/** One component's access to MySQL or MariaDB. Calls fail with {@link MySqlException}. */
final class ServerAccess implements SqlServer {

    /** Each change of a table commits, and all of them can be repeated, so there is no lock that a crash or a pause could leave. */
    static final SqlDialect DIALECT = new SqlDialect(
            "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = '%s'",
            List.of());

    private final SharedPools.Share<MySqlConnector> share;
    private final Database database;
    private final boolean countsFoundRows;
    private final TimeSource time;

    ServerAccess(
            SharedPools.Share<MySqlConnector> share,
            LockTimeout lockTimeout,
            boolean countsFoundRows,
            TimeSource time) {
        this.share = share;
        this.database = new Database(share.pool(), lockTimeout, share.context().timeout());
        this.countsFoundRows = countsFoundRows;
        this.time = time;
    }

    Database database() {
        return database;
    }

    /** The same on one more connection, which no other work can occupy. The caller closes its pool. */
    Database reserve(String purpose) {
        ConnectionPool reserved = new ConnectionPool("inlay-mysql-" + purpose, share.context(), 1, Duration.ZERO, time);
        return new Database(reserved, database.setup(), database.timeout());
    }

    /**
     * Whether a statement counts the rows that it has found, instead of those that it has changed. Only state can do without that, and
     * then needs no second statement to tell an insert from an update that has changed nothing.
     */
    boolean countsFoundRows() {
        return countsFoundRows;
    }

    /** From now on, the component keeps the connections of the shared pool open. {@link #migrate} does this, too. */
    void start() {
        share.isStarted().set(true);
    }

    /** A table that records the versions, for instances that may migrate at the same time. */
    static VersionMark versionMark(String table) {
        return new VersionMark(
                table,
                "create table if not exists " + table + " (step integer not null primary key) engine = InnoDB",
                VersionMark.rows(table, "step").select(),
                version -> "insert ignore into " + table + " values (" + version + ")");
    }

    /** Refuses a server or tables that could not keep the guarantees. */
    @Override
    public Mono<Void> migrate(SqlFormat format, String tables) {
        start();
        return database.run(0, session -> {
                    ServerRequirements.check(session);
                    ExistingTables.check(session, format);
                    migrate(session, format, tables);
                    return true;
                })
                .onErrorMap(
                        NewerFormatException.class,
                        newer -> new InvalidComponentException(ErrorMessages.of(newer), newer))
                .then();
    }

    private static void migrate(Session session, SqlFormat format, String tables) throws SQLException {
        try {
            new BlockingMigrator(session.connection(), DIALECT, format).migrate();
        } catch (SQLException e) {
            throw MySqlException.withAdviceOnRights(e, format.statementsAfter(0), tables);
        }
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> ping() {
        return database.read(MySqlProbes::checkWritable).then();
    }

    @Override
    public Mono<Void> close() {
        return share.release();
    }
}
