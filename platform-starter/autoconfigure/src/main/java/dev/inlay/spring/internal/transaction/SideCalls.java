package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.support.BlockingCalls;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** Calls that the outbox makes beside the caller's transaction, without disturbing that transaction. */
public final class SideCalls {

    private SideCalls() {}

    /**
     * Runs statements outside the caller's reactive transaction. They are never cancelled, because that would interrupt a driver, or
     * race with the pool for a connection.
     */
    public static <T> Mono<T> detached(Supplier<Mono<T>> statements) {
        return Mono.fromFuture(() -> statements.get().toFuture(), true);
    }

    /**
     * Waits for a call on the subscriber's thread, because a JDBC transaction belongs to its thread.
     *
     * @param what the call in words, as {@code a read of jobs}
     */
    public static <T> Mono<T> onCallerThread(Mono<T> call, String what) {
        return Mono.fromCallable(() -> BlockingCalls.await(call, what + " in a JDBC transaction", "R2DBC"));
    }

    /** Waits for the encryption keys where a transaction of this database can go on. */
    public static UnaryOperator<Mono<Keyring>> awaitingKeys(SqlDatabase database) {
        return read -> database instanceof JdbcDatabase ? onCallerThread(read, "a read of the encryption key") : read;
    }
}
