package dev.inlay.component.mysql;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.internal.SqlTransaction;
import java.sql.SQLException;
import reactor.core.publisher.Mono;

/** A {@link MySqlStateStore} for one call in a JDBC transaction of the application. It is neither initialized nor closed. */
final class JoinedStateStore extends StateOperations {

    private final StateTable table;
    private final SqlTransaction transaction;
    private final CallerSession caller;

    JoinedStateStore(StateTable table, SqlTransaction transaction, CallerSession caller) {
        this.table = table;
        this.transaction = transaction;
        this.caller = caller;
    }

    @Override
    StateTable table() {
        return table;
    }

    @Override
    <T> Mono<T> read(long bytes, Work<T> work) {
        return transaction
                .<T>withSession(session -> caller.run(session, work))
                .onErrorMap(
                        error -> ErrorMessages.rootCause(error) instanceof SQLException,
                        error -> new IllegalStateException(
                                "MySQL, in the caller's transaction: "
                                        + ErrorMessages.of(ErrorMessages.rootCause(error)),
                                error));
    }

    /** The transaction can continue after a failed condition, so the earlier operations of the call are undone. */
    @Override
    Mono<Void> write(StateChange change) {
        return read(0, session -> {
                    lockKeysThatMayBeAbsent(session, change);
                    if (change.isOneOperation()) {
                        return change.applyTo(table, session);
                    }
                    session.execute("SAVEPOINT inlay_state");
                    try {
                        return change.applyTo(table, session);
                    } catch (SQLException | RuntimeException e) {
                        undo(session, e);
                        throw e;
                    }
                })
                .then();
    }

    /** At repeatable read, a change that finds no row locks the gap, and with it the other new keys there. */
    private void lockKeysThatMayBeAbsent(Session session, StateChange change) throws SQLException {
        for (StoreOperation each : change.operations()) {
            if ((each instanceof StoreDelete || each.etag() != null) && table.canHold(each.key())) {
                table.lockEvenIfAbsent(session, each.key());
            }
        }
    }

    private static void undo(Session session, Exception cause) {
        try {
            session.execute("ROLLBACK TO SAVEPOINT inlay_state");
        } catch (SQLException e) {
            // A deadlock has rolled back the whole transaction, with the savepoint.
            cause.addSuppressed(e);
        }
    }
}
