package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.failure.UnfitConnectionException;
import dev.inlay.time.TimeSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A connection whose transaction the application controls without Spring. In Reactor's context, it takes the place of the thread's
 * transaction.
 */
public record CallerConnection(Connection connection) {

    /** Most transactions have ended by one of these times. The polls of the outbox and the scheduler find the rows of the others. */
    private static final List<Long> WAKE_MILLIS = List.of(20L, 100L, 400L);

    public CallerConnection {
        Objects.requireNonNull(connection, "the connection is null");
    }

    /** Chooses by the subscriber's context. */
    public static <T> Mono<T> ifGiven(Function<CallerConnection, Mono<T>> given, Supplier<Mono<T>> otherwise) {
        return Mono.deferContextual(context -> context.hasKey(CallerConnection.class)
                ? given.apply(context.get(CallerConnection.class))
                : otherwise.get());
    }

    /** Lets the statements that the work makes in the caller's transaction use this connection. */
    public <T> Mono<T> use(Mono<T> work) {
        return Mono.fromCallable(this::checked)
                .then(work)
                .contextWrite(context -> context.put(CallerConnection.class, this));
    }

    private Connection checked() throws SQLException {
        if (Schedulers.isInNonBlockingThread()) {
            throw new UnfitConnectionException(
                    "JDBC would block the thread '" + Thread.currentThread().getName() + "'",
                    "make the call on the thread that uses the connection");
        }
        if (connection.isClosed()) {
            throw new UnfitConnectionException(
                    "the connection is closed", "call withConnection in each transaction, and do not keep its result");
        }
        if (EndedConnection.is(connection)) {
            throw new UnfitConnectionException(
                    "its transaction has ended, and Spring will not commit it again",
                    "in a listener of a transaction, make the call without withConnection, or in a method with REQUIRES_NEW");
        }
        return connection;
    }

    public Mono<String> product() {
        return Mono.fromCallable(() -> connection.getMetaData().getDatabaseProductName());
    }

    /**
     * JDBC does not report a commit, so the action runs several times, and also after a rollback.
     *
     * @param wake only makes somebody look for committed rows
     */
    public Mono<Void> afterPossibleCommit(Runnable wake) {
        return Mono.fromCallable(connection::getAutoCommit)
                .doOnNext(isCommitted -> {
                    wake.run();
                    if (!isCommitted) {
                        WAKE_MILLIS.forEach(delay ->
                                TimeSource.system().detachedScheduler().schedule(wake, delay, TimeUnit.MILLISECONDS));
                    }
                })
                .then();
    }

    public static IllegalStateException leadsElsewhere() {
        return new UnfitConnectionException(
                "it leads to a database or schema whose outbox is not read",
                "pass a connection of the application's DataSource; for a second database, declare a transaction manager bean and create the tables of the outbox");
    }
}
