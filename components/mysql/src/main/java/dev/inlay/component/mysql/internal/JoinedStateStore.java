package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import reactor.core.publisher.Mono;

/** A {@link MySqlStateStore} for one call in a JDBC transaction of the application. It is neither initialized nor closed. */
final class JoinedStateStore extends StateOperations {

    private final StateTable table;
    private final SqlTransaction transaction;
    private final CallerSession caller;
    private final long maxPacket;

    JoinedStateStore(StateTable table, SqlTransaction transaction, CallerSession caller, long maxPacket) {
        this.table = table;
        this.transaction = transaction;
        this.caller = caller;
        this.maxPacket = maxPacket;
    }

    @Override
    StateTable table() {
        return table;
    }

    @Override
    <T> Mono<T> read(long bytes, Work<T> work) {
        return transaction
                .<T>withSession(session -> {
                    caller.checkCharacterSet();
                    session.limitPacket(maxPacket);
                    return work.run(session);
                })
                .onErrorMap(
                        error -> ErrorMessages.rootCause(error) instanceof SQLException,
                        error -> new IllegalStateException(
                                "MySQL, in the caller's transaction: "
                                        + ErrorMessages.of(ErrorMessages.rootCause(error)),
                                error));
    }

    @Override
    Mono<Void> write(StateChange change) {
        Work<Boolean> write = session -> caller.keepingInsertId(session, same -> apply(same, change));
        return read(
                        0,
                        change.operations().stream().anyMatch(table::needsOwnSettings)
                                ? session -> CallerSession.withOwnSettings(session, write)
                                : write)
                .then();
    }

    /** The transaction can continue after a failed condition, and then reads the values that have failed it. */
    private boolean apply(Session session, StateChange change) throws SQLException {
        lockKeysThatMayBeAbsent(session, change);
        try {
            return change.isOneOperation() ? change.applyTo(table, session) : applyAllOrNone(session, change);
        } catch (EtagMismatchException conflict) {
            for (StoreOperation each : conditional(change)) {
                table.catchUp(session, each.key());
            }
            throw conflict;
        }
    }

    private List<StoreOperation> conditional(StateChange change) {
        return change.operations().stream()
                .filter(each -> StateChange.hasCondition(each) && table.canHold(each.key()))
                .toList();
    }

    /** At repeatable read, a statement that finds no row locks the gap, and with it the other new keys there. */
    private void lockKeysThatMayBeAbsent(Session session, StateChange change) throws SQLException {
        for (StoreOperation each : change.operations()) {
            boolean isLookedUp = each instanceof StoreDelete
                    || each.etag() != null
                    || (StateChange.hasCondition(each) && !change.isOneOperation());
            if (isLookedUp && table.canHold(each.key())) {
                table.lockEvenIfAbsent(session, each.key());
            }
        }
    }

    private boolean applyAllOrNone(Session session, StateChange change) throws SQLException {
        checkConditions(session, change);
        session.execute("SAVEPOINT inlay_state");
        try {
            return change.applyTo(table, session);
        } catch (SQLException | RuntimeException e) {
            undo(session, e);
            throw e;
        }
    }

    /** Before the first write, because MySQL locks the gap of an insert that a savepoint has undone. */
    private void checkConditions(Session session, StateChange change) throws SQLException {
        Set<String> seen = new HashSet<>();
        for (StoreOperation each : change.operations()) {
            // A further operation on a key depends on the first.
            if (seen.add(each.key())
                    && StateChange.hasCondition(each)
                    && table.canHold(each.key())
                    && !Objects.equals(each.etag(), table.presentEtag(session, each.key()))) {
                throw new EtagMismatchException(each.key(), each.etag(), null);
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
