package dev.inlay.benchmarks.state;

import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Postgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Reads and writes a table like that of {@code state.postgresql} v2 with the driver alone. Each thread has a connection and its statements. */
final class JdbcState implements Store {

    private static final String TABLE = """
            create table raw (key text primary key, value bytea not null, etag uuid not null default gen_random_uuid(),
              created_at timestamptz not null default now(), updated_at timestamptz, expires_at timestamptz);
            create index on raw (expires_at)""";
    private static final String SELECT = """
            select value, etag, expires_at from raw where key = ? and (expires_at is null or expires_at >= now())""";
    private static final String UPSERT = """
            insert into raw (key, value) values (?, ?) on conflict (key)
            do update set value = excluded.value, etag = gen_random_uuid(), updated_at = now(), expires_at = null""";

    private final Scheduler threads =
            Schedulers.fromExecutorService(Executors.newFixedThreadPool(Manifests.CONNECTIONS));

    @SuppressWarnings("ThreadLocalUsage") // A process has one store.
    private final ThreadLocal<Statements> statements;

    /** What a read of the state API returns. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Entry(byte[] value, UUID etag, @Nullable OffsetDateTime expiresAt) {}

    private record Statements(PreparedStatement select, PreparedStatement upsert) {}

    JdbcState(int port) {
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/" + Postgres.USER + "?user=" + Postgres.USER;
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(TABLE);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        this.statements = ThreadLocal.withInitial(() -> prepare(url));
    }

    private static Statements prepare(String url) {
        try {
            Connection connection = DriverManager.getConnection(url);
            return new Statements(connection.prepareStatement(SELECT), connection.prepareStatement(UPSERT));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Mono<Entry> get(String key) {
        return Mono.fromCallable(() -> read(key)).subscribeOn(threads);
    }

    private @Nullable Entry read(String key) throws SQLException {
        PreparedStatement select = statements.get().select();
        select.setString(1, key);
        try (ResultSet row = select.executeQuery()) {
            return row.next()
                    ? new Entry(row.getBytes(1), row.getObject(2, UUID.class), row.getObject(3, OffsetDateTime.class))
                    : null;
        }
    }

    @Override
    public Mono<Integer> save(String key, byte[] value) {
        return Mono.fromCallable(() -> {
                    PreparedStatement upsert = statements.get().upsert();
                    upsert.setString(1, key);
                    upsert.setBytes(2, value);
                    return upsert.executeUpdate();
                })
                .subscribeOn(threads);
    }
}
