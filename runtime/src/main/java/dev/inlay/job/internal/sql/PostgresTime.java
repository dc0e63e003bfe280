package dev.inlay.job.internal.sql;

import dev.inlay.internal.sql.Database;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import reactor.core.publisher.Mono;

/** Reads the clock of a PostgreSQL server. */
public final class PostgresTime {

    private PostgresTime() {}

    public static Mono<Instant> of(Database database) {
        return Mono.defer(() -> database.read(session -> session.query(
                        "select (extract(epoch from clock_timestamp()) * 1000000)::bigint",
                        row -> row.require(0, Long.class))))
                .map(micros -> Instant.EPOCH.plus(micros.get(0), ChronoUnit.MICROS));
    }
}
