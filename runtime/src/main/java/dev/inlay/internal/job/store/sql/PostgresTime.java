package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.time.Instant;
import reactor.core.publisher.Mono;

/** Reads the clock of a PostgreSQL server. */
public final class PostgresTime {

    private PostgresTime() {}

    public static Mono<Instant> of(Database database) {
        return database.read(PostgresTime::micros).map(Micros::toInstant);
    }

    /** Since 1970. */
    public static long micros(Session session) throws SQLException {
        return session.query(
                        "select (extract(epoch from clock_timestamp()) * 1000000)::bigint",
                        row -> row.require(0, Long.class))
                .get(0);
    }
}
