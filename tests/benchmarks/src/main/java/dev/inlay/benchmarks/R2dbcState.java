package dev.inlay.benchmarks;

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

/** Reads and writes the table of {@code state.postgresql} v2 with the driver alone, which prepares a statement once for each connection. */
final class R2dbcState implements AutoCloseable {

    private static final String SELECT = """
            select value, etag, expires_at from state where key = $1 and (expires_at is null or expires_at >= now())""";
    private static final String UPSERT = """
            insert into state (key, value) values ($1, $2) on conflict (key)
            do update set value = excluded.value, etag = gen_random_uuid(), updated_at = now(), expires_at = null""";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ConnectionPool pool;

    /** What a read of the state API returns. */
    record Entry(
            @Nullable ByteBuffer value,
            @Nullable UUID etag,
            @Nullable Instant expiresAt) {}

    R2dbcState(int port, int connections) {
        PostgresqlConnectionFactory factory =
                new PostgresqlConnectionFactory(PostgresqlConnectionConfiguration.builder()
                        .host("127.0.0.1")
                        .port(port)
                        .username(Postgres.USER)
                        .database(Postgres.USER)
                        .build());
        this.pool = new ConnectionPool(ConnectionPoolConfiguration.builder(factory)
                .initialSize(connections)
                .maxSize(connections)
                .build());
        pool.warmup().block(LIMIT);
    }

    Mono<Entry> get(String key) {
        return execute(
                connection -> connection.createStatement(SELECT).bind(0, key),
                result -> result.map(row ->
                        new Entry(row.get(0, ByteBuffer.class), row.get(1, UUID.class), row.get(2, Instant.class))));
    }

    Mono<Long> save(String key, byte[] value) {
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

    @Override
    public void close() {
        pool.disposeLater().block(LIMIT);
    }
}
