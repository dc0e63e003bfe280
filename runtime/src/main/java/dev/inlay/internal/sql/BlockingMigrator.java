package dev.inlay.internal.sql;

import dev.inlay.internal.format.NewerFormatException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/** The {@link Migrator} for a JDBC connection in auto-commit mode. It works on the calling thread. */
public final class BlockingMigrator {

    private final Migrator migrator;

    public BlockingMigrator(Connection connection, SqlDialect dialect, SqlFormat format) {
        this.migrator = new Migrator(new JdbcSession(connection, dialect), format);
    }

    /**
     * Applies the missing steps, all or none.
     *
     * @throws NewerFormatException if the tables are newer
     */
    public void migrate() throws SQLException {
        await(migrator.migrate());
    }

    /**
     * Only reads the version.
     *
     * @throws NewerFormatException if the tables are newer
     */
    public void check() throws SQLException {
        await(migrator.version().then());
    }

    /**
     * The version of the tables; 0 if there are none.
     *
     * @throws NewerFormatException if the tables are newer
     */
    public int version() throws SQLException {
        return Objects.requireNonNull(await(migrator.version()));
    }

    private static <T> @Nullable T await(Mono<T> work) throws SQLException {
        try {
            return work.block();
        } catch (RuntimeException e) {
            if (Exceptions.unwrap(e) instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private static final class JdbcSession extends SqlDialect.Session {

        private final Connection connection;

        JdbcSession(Connection connection, SqlDialect dialect) {
            super(dialect);
            this.connection = connection;
        }

        @Override
        public Mono<Void> execute(String sql) {
            return Mono.fromCallable(() -> {
                        try (Statement statement = connection.createStatement()) {
                            return statement.execute(sql);
                        }
                    })
                    .then();
        }

        @Override
        public Mono<Long> number(String query) {
            return Mono.fromCallable(() -> {
                try (Statement statement = connection.createStatement();
                        ResultSet row = statement.executeQuery(query)) {
                    return row.next() ? row.getLong(1) : null;
                }
            });
        }
    }
}
