package dev.inlay.component.postgres;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.job.internal.sql.LostCommitException;
import dev.inlay.job.internal.sql.SqlSession;
import io.r2dbc.spi.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Lends the scheduler's thread a connection of the {@link Database} for each piece of work, within the time limit of a statement. */
final class BlockingJobSession implements SqlSession {

    private final Database database;
    private final BlockingJobStatements.Names names;
    private boolean isBroken;

    BlockingJobSession(Database database, BlockingJobStatements.Names names) {
        this.database = database;
        this.names = names;
    }

    @Override
    public <T> T autoCommit(Work<T> work) throws SQLException {
        return run(work, false);
    }

    @Override
    public <T> T transaction(Work<T> work) throws SQLException {
        return run(work, true);
    }

    private <T> T run(Work<T> work, boolean isTransaction) throws SQLException {
        CompletableFuture<Connection> lent = new CompletableFuture<>();
        Sinks.Empty<Void> returned = Sinks.empty();
        Function<Connection, Mono<Void>> loan = connection -> {
            lent.complete(connection);
            return returned.asMono();
        };
        CompletableFuture<Void> lease =
                (isTransaction ? database.inTransaction(loan) : database.inConnection(loan)).toFuture();
        isBroken = false;
        try {
            T result = work.run(new BlockingJobStatements(BlockingJobStatements.await(lent, lease), names, lease));
            returned.tryEmitEmpty();
            lease.join();
            return result;
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            abort(returned, cause, lease);
            throw failure(DatabaseException.of(database.address(), cause), lent.isDone());
        } catch (SQLException e) {
            abort(returned, PostgresProbes.READ_ONLY.equals(e.getSQLState()) ? DatabaseException.readOnly() : e, lease);
            throw e;
        } catch (RuntimeException | Error e) {
            abort(returned, new IllegalStateException(e), lease);
            throw e;
        }
    }

    /** Waits for the rollback. */
    private static void abort(Sinks.Empty<Void> returned, Throwable cause, CompletableFuture<Void> lease) {
        returned.tryEmitError(cause);
        lease.exceptionally(error -> null).join();
    }

    private SQLException failure(DatabaseException error, boolean hasBegun) {
        SQLException failure = new SQLException(error.getMessage(), error);
        isBroken = !error.isCollision() && !error.isAboutData();
        return isBroken && hasBegun ? new LostCommitException(failure) : failure;
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }

    /** The database replaces all its connections when one of them fails. */
    @Override
    public void retire() {}

    /** The component closes the database. */
    @Override
    public void close() {}
}
