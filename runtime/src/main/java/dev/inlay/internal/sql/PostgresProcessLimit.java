package dev.inlay.internal.sql;

import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the server processes of one pool within its size. A process that waits does not notice that its client has closed the socket, so
 * each timeout would leave one more. A new connection therefore terminates the abandoned processes, and is refused while those that
 * remain fill the pool.
 *
 * <p>A process that may be committing is never terminated: that would end its wait for a synchronous standby, and a retry would find and
 * acknowledge a write that a failover can still lose. Thread-safe.
 */
public final class PostgresProcessLimit implements Connector {

    /** An expression for {@link Session#identify} behind a pooler, where a process belongs to the client for one transaction. */
    public static final String OF_TRANSACTION = "pg_backend_pid() || '/' || extract(epoch from now())";

    private static final String OF_SESSION =
            "select pid || '/' || extract(epoch from backend_start) from pg_stat_get_activity(pg_backend_pid()) where backend_start is not null";

    /** A later transaction is that of another client, to which a proxy has given the process. */
    private static final String TERMINATE = """
    select case when backend_xid is null or wait_event_type in ('Lock', 'Client', 'Timeout') then %s else false end
    from pg_stat_activity
    where $1 in (pid || '/' || extract(epoch from backend_start), pid || '/' || extract(epoch from xact_start))
      and xact_start <= clock_timestamp() - $2 * interval '1 millisecond'""";

    private static final String MAY_TERMINATE =
            "select bool_and(has_function_privilege(oid, 'execute')) from pg_proc where proname = 'pg_terminate_backend'";

    /** Only the user of the login sees and terminates its processes. */
    private static final String AS_LOGIN = "set local role none";

    private static final Duration REFUSAL_BACKOFF = Duration.ofSeconds(1);

    private final Connector connector;
    private final int size;
    private final Duration timeout;
    private final TimeSource time;
    private final AtomicInteger open = new AtomicInteger();

    /** When the connection of each process broke, in nanoseconds. */
    private final Map<String, Long> abandoned = new ConcurrentHashMap<>();

    private volatile long refusedAtNanos;

    /** @param timeout for each statement about the abandoned processes */
    public PostgresProcessLimit(Connector connector, int size, Duration timeout, TimeSource time) {
        this.connector = connector;
        this.size = size;
        this.timeout = timeout;
        this.time = time.uncontrolled();
        this.refusedAtNanos = this.time.nanoTime() - REFUSAL_BACKOFF.toNanos();
    }

    /** For a connection without a pooler. To be called after a {@code SET}, with which a proxy ties the connection to one process. */
    public static void identify(Session session) throws SQLException {
        session.transaction(open -> {
            open.execute(AS_LOGIN);
            open.query(OF_SESSION, row -> row.require(0, String.class)).forEach(open::identify);
            return null;
        });
    }

    @Override
    public Session open() throws SQLException {
        if (isExceededBy(open.get() + 1) && time.since(refusedAtNanos).compareTo(REFUSAL_BACKOFF) < 0) {
            throw refusal();
        }
        Session session = connector.open();
        try {
            if (!abandoned.isEmpty()) {
                terminateAbandoned(session);
            }
            session.beforeClose(() -> release(session));
            if (isExceededBy(open.incrementAndGet())) {
                refusedAtNanos = time.nanoTime();
                throw refusal();
            }
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private boolean isExceededBy(int connections) {
        return !abandoned.isEmpty() && abandoned.size() + connections > size;
    }

    private void release(Session session) {
        String process = session.process();
        if (process != null && !session.isOpen()) {
            abandoned.put(process, time.nanoTime());
        }
        open.decrementAndGet();
    }

    private void terminateAbandoned(Session session) throws SQLException {
        int networkTimeout = session.connection().getNetworkTimeout();
        session.limitResponseTime(timeout);
        session.transaction(same -> {
            same.execute(AS_LOGIN);
            String statement = TERMINATE.formatted(
                    PostgresProbes.ask(same, MAY_TERMINATE) ? "pg_terminate_backend(pid)" : "false");
            // A copy, because a transaction sees pg_stat_activity as it was at the first look.
            for (Map.Entry<String, Long> process : Map.copyOf(abandoned).entrySet()) {
                Boolean isTerminated = same.queryFirst(
                        statement,
                        row -> row.require(0, Boolean.class),
                        process.getKey(),
                        time.since(process.getValue()).toMillis());
                if (isTerminated == null || isTerminated) {
                    abandoned.remove(process.getKey());
                }
            }
            return null;
        });
        session.limitResponseTime(Duration.ofMillis(networkTimeout));
    }

    private static SQLException refusal() {
        return new SQLException(
                "the server has not finished the writes that have timed out, so no more are sent (cure: look at wait_event in"
                        + " pg_stat_activity; SyncRep means that commits wait for a synchronous standby)",
                "08001");
    }

    @Override
    public String address() {
        return connector.address();
    }

    @Override
    public Fault classify(SQLException error) {
        return connector.classify(error);
    }

    @Override
    public RuntimeException failure(SQLException error, boolean isBeforeWork) {
        return connector.failure(error, isBeforeWork);
    }
}
