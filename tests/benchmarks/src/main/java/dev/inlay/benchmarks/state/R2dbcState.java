package dev.inlay.benchmarks.state;

import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Postgres;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.postgresql.PostgresqlConnectionConfiguration;
import io.r2dbc.postgresql.PostgresqlConnectionFactory;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads and writes a table like that of {@code state.postgresql} v2 with the driver alone, which prepares a statement once for each connection. */
final class R2dbcState implements Store {

    private static final String TABLE = """
            create table raw (key text primary key, value bytea not null, etag uuid not null default gen_random_uuid(),
              created_at timestamptz not null default now(), updated_at timestamptz, expires_at timestamptz);
            create index on raw (expires_at)""";
    private static final String SELECT = """
            select value, etag, expires_at from raw where key = $1 and (expires_at is null or expires_at >= now())""";
    private static final String UPSERT = """
            insert into raw (key, value) values ($1, $2) on conflict (key)
            do update set value = excluded.value, etag = gen_random_uuid(), updated_at = now(), expires_at = null""";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ConnectionPool pool;

    /** What a read of the state API returns. */
    record Entry(
            @Nullable ByteBuffer value,
            @Nullable UUID etag,
            @Nullable Instant expiresAt) {}

    R2dbcState(int port) {
        PostgresqlConnectionFactory factory =
                new PostgresqlConnectionFactory(PostgresqlConnectionConfiguration.builder()
                        .host("127.0.0.1")
                        .port(port)
                        .username(Postgres.USER)
                        .database(Postgres.USER)
                        .build());
        this.pool = new ConnectionPool(ConnectionPoolConfiguration.builder(factory)
                .initialSize(Manifests.CONNECTIONS)
                .maxSize(Manifests.CONNECTIONS)
                .build());
        pool.warmup().block(LIMIT);
        execute(connection -> connection.createStatement(TABLE), Result::getRowsUpdated)
                .block(LIMIT);
    }

    @Override
    public Mono<Entry> get(String key) {
        return execute(
                connection -> connection.createStatement(SELECT).bind(0, key),
                result -> result.map(row ->
                        new Entry(row.get(0, ByteBuffer.class), row.get(1, UUID.class), row.get(2, Instant.class))));
    }

    @Override
    public Mono<Long> save(String key, byte[] value) {
        return execute(
                connection -> connection.createStatement(UPSERT).bind(0, key).bind(1, value), Result::getRowsUpdated);
    }

    private <T> Mono<T> execute(Function<Connection, Statement> statement, Function<Result, Publisher<T>> read) {
        return Mono.usingWhen(
                pool.create(),
                connection -> Flux.from(statement.apply(connection).execute())
                        .concatMap(read)
                        .singleOrEmpty(),
                Connection::close);
    }
}
