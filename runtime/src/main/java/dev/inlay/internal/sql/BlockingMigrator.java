package dev.inlay.internal.sql;

import dev.inlay.internal.format.NewerFormatException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The {@link Migrator} for a JDBC connection in auto-commit mode. It works on the calling thread. */
public final class BlockingMigrator {

    private final Migrator migrator;

    public BlockingMigrator(Connection connection, SqlDialect dialect, SqlFormat format) {
        this.migrator = new Migrator(new Target(new Session(connection), dialect), format);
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

    private record Target(Session session, SqlDialect dialect) implements MigrationTarget {

        @Override
        public Mono<Void> execute(String statement) {
            return Mono.fromCallable(() -> session.update(statement)).then();
        }

        @Override
        public Mono<Long> number(String query) {
            return Mono.fromCallable(
                    () -> session.queryFirst(query, row -> Objects.requireNonNullElse(row.get(0, Long.class), 0L)));
        }

        @Override
        public Mono<Boolean> hasTable(String table) {
            return number(dialect.countTables().formatted(table)).map(count -> count > 0);
        }

        @Override
        public Mono<Void> exclusively(Mono<Void> work) {
            return Flux.fromIterable(dialect.begin())
                    .concatMap(this::execute)
                    .then(work)
                    .then(execute("commit"))
                    // The rollback fails if the database has already ended the transaction.
                    .onErrorResume(
                            error -> execute("rollback").onErrorComplete().then(Mono.error(error)));
        }
    }
}
