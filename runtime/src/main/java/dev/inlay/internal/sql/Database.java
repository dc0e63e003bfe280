package dev.inlay.internal.sql;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.Handoff;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * One user's access to a {@link ConnectionPool}, which several can share. No method blocks, and no result arrives on a thread of the pool.
 *
 * <p>Calls fail with the {@linkplain Connector#failure connector's exception}, with an unchecked exception of their work, or with {@link
 * java.util.concurrent.RejectedExecutionException} if the queue is full or closed. Work is repeated if the server has certainly not
 * applied it; see {@link Connector.Fault}. A cancellation removes work from the queue and rolls back a transaction.
 *
 * @param timeout for each call, with its wait for a connection; zero for none
 */
public record Database(ConnectionPool pool, SessionSetup setup, Duration timeout) implements Sql {

    /** What is assumed for a call, and for a parameter whose size is not known. */
    private static final int OVERHEAD_BYTES = 64;

    /** Where the database is, for messages. */
    public String address() {
        return pool.connector().address();
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return run(sizeOf(parameters), session -> session.update(sql, parameters));
    }

    /** The statement may write, so it is not repeated when its connection breaks; see {@link #read}. */
    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return run(sizeOf(parameters), session -> session.query(sql, read, parameters));
    }

    /** Runs work without an effect, which is repeated once if its connection breaks. */
    public <T> Mono<T> read(Work<T> work) {
        return read(0, work);
    }

    /** The same for work that holds this much memory while it waits. */
    public <T> Mono<T> read(long bytes, Work<T> work) {
        return submit(PooledCall.Kind.READ, bytes, work);
    }

    /**
     * Runs work in which at most one statement has an effect.
     *
     * @param bytes the memory that the work holds while it waits
     */
    public <T> Mono<T> run(long bytes, Work<T> work) {
        return submit(PooledCall.Kind.WRITE, bytes, work);
    }

    /**
     * Runs work whose statements are all committed, or none.
     *
     * @param bytes the memory that the work holds while it waits
     */
    public <T> Mono<T> transaction(long bytes, Work<T> work) {
        return submit(PooledCall.Kind.TRANSACTION, bytes, work);
    }

    /** Gives work that waits elsewhere, as in a batcher, the timeout of a call. */
    public <T> Mono<T> withTimeout(Mono<T> work) {
        return timeout.isZero()
                ? work
                : work.timeout(
                        timeout,
                        Mono.error(() -> pool.connector().failure(ConnectionPool.timedOut(timeout), false)),
                        pool.time().scheduler());
    }

    /** What the failure of a call means. A timeout is {@code DISCONNECTED}; what is no failure of the driver is {@code OTHER}. */
    public Connector.Fault faultOf(Throwable failure) {
        if (failure.getCause() instanceof SQLTimeoutException) {
            return Connector.Fault.DISCONNECTED;
        }
        return failure.getCause() instanceof SQLException cause
                ? pool.connector().classify(cause)
                : Connector.Fault.OTHER;
    }

    private <T> Mono<T> submit(PooledCall.Kind kind, long bytes, Work<T> work) {
        Mono<T> result = Mono.create(sink -> {
            PooledCall<T> call = new PooledCall<>(this, kind, OVERHEAD_BYTES + bytes, work, sink);
            sink.onCancel(() -> pool.cancel(call));
            pool.submit(call);
        });
        return Handoff.fromIo(result, DetachedScheduler.INSTANCE);
    }

    /** About how many bytes a parameter holds, or an array of them. */
    public static long sizeOf(@Nullable Object parameter) {
        if (parameter instanceof Object[] array) {
            long size = 0;
            for (Object element : array) {
                size += sizeOf(element);
            }
            return size;
        }
        return parameter instanceof byte[] bytes
                ? bytes.length
                : parameter instanceof String text ? text.length() : OVERHEAD_BYTES;
    }
}
