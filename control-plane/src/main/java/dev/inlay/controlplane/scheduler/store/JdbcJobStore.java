package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.job.store.sql.JobScope;
import dev.inlay.internal.job.store.sql.PostgresTime;
import dev.inlay.internal.job.store.sql.SqlJobStore;
import dev.inlay.internal.job.trigger.DatabaseClock;
import dev.inlay.internal.sql.Database;
import dev.inlay.time.TimeSource;
import java.util.Properties;
import reactor.core.publisher.Mono;

/**
 * Jobs in PostgreSQL, or in a SQLite file. Writes, the data of triggers and other reads have a connection each, and with PostgreSQL the
 * renewals have a fourth one.
 */
public final class JdbcJobStore extends SqlJobStore implements AutoCloseable {

    private static final int POOL_SIZE = 3;

    private final Pools pools;

    private record Pools(JobScope scope, Database database, Database renewals) {

        static Pools of(SchedulerConnector connector) {
            JobScope scope = connector.scope();
            Database database = connector.pool("scheduler-sql", POOL_SIZE);
            return new Pools(scope, database, scope.isShared() ? connector.pool("scheduler-renewal", 1) : database);
        }
    }

    /**
     * Creates the store without connecting it.
     *
     * @param url a JDBC URL of PostgreSQL or SQLite
     * @param credentials {@code user} and {@code password}, if the URL does not contain them
     * @throws IllegalArgumentException if the database is not supported
     */
    public JdbcJobStore(String url, Properties credentials) {
        this(Pools.of(new SchedulerConnector(url, credentials)));
    }

    private JdbcJobStore(Pools pools) {
        super(pools.scope(), pools.database(), pools.renewals(), true);
        this.pools = pools;
    }

    /** A new clock that follows the database. The caller starts and stops it. */
    public DatabaseClock clock(TimeSource local) {
        return isShared() ? DatabaseClock.of(local, PostgresTime.of(pools.renewals())) : DatabaseClock.local(local);
    }

    /** Closes the connections after the operations in progress, without waiting for that. */
    @Override
    public void close() {
        drain().then(Mono.when(
                        pools.database().pool().close(), pools.renewals().pool().close()))
                .subscribe();
    }
}
