package dev.inlay.component.postgres;

import dev.inlay.component.postgres.internal.JdbcDriver;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Schedulers;

/** Opens connections to the host that accepts writes, and detects a pooler in front of it. */
final class PostgresConnector implements Connector {

    /** The time after which the next host is tried as well: one that is switched off refuses nothing. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private final String address;
    private final List<Host> hosts;
    private final Map<String, String> sessionSettings;

    /** The host that was the primary last. */
    private volatile int first;

    private volatile boolean isPooled;

    /**
     * A server, with the driver's properties for it.
     *
     * @param address for messages
     * @param pooled connect without what outlasts a transaction: prepared statements and settings
     */
    record Host(String address, String url, Properties direct, Properties pooled) {

        /** The properties contain the password. */
        @Override
        public String toString() {
            return address;
        }
    }

    /** @param sessionSettings for connections without a pooler */
    PostgresConnector(String address, List<Host> hosts, Map<String, String> sessionSettings) {
        this.address = address;
        this.hosts = hosts;
        this.sessionSettings = sessionSettings;
    }

    @Override
    public String address() {
        return address;
    }

    /** Whether a connection has met a pooler. From then on, nothing may rely on a session. */
    boolean isPooled() {
        return isPooled;
    }

    @Override
    public Session open() throws SQLException {
        List<Host> order = new ArrayList<>(hosts);
        Collections.rotate(order, -first);
        CompletableFuture<Session> winner = new CompletableFuture<>();
        List<DatabaseException> failures = new CopyOnWriteArrayList<>();
        if (order.size() == 1) {
            attempt(order.get(0), winner, failures);
        } else {
            connectWithHedging(order, winner, failures);
        }
        Session session = winner.getNow(null);
        if (session == null) {
            throw new SQLException(DatabaseException.ofAll(failures));
        }
        return session;
    }

    /** Returns when one host has accepted, or all have failed. */
    private void connectWithHedging(
            List<Host> order, CompletableFuture<Session> winner, List<DatabaseException> failures) {
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        for (Host host : order) {
            if (!winner.isDone()) {
                CompletableFuture<Void> attempt = CompletableFuture.runAsync(
                        () -> attempt(host, winner, failures), Schedulers.boundedElastic()::schedule);
                attempts.add(attempt);
                CompletableFuture.anyOf(winner, attempt)
                        .completeOnTimeout(host, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        }
        CompletableFuture.anyOf(winner, CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new)))
                .join();
    }

    private void attempt(Host host, CompletableFuture<Session> winner, List<DatabaseException> failures) {
        try {
            Session session = open(host);
            if (winner.complete(session)) {
                first = hosts.indexOf(host);
            } else {
                session.close();
            }
        } catch (SQLException | RuntimeException e) {
            failures.add(DatabaseException.of(host.address(), e));
        }
    }

    private Session open(Host host) throws SQLException {
        Session direct = isPooled ? null : openDirect(host);
        if (direct != null) {
            return direct;
        }
        isPooled = true;
        return Objects.requireNonNull(open(host.url(), host.pooled(), PostgresProbes::checkWritable));
    }

    /** Null if the host is a pooler. */
    private @Nullable Session openDirect(Host host) throws SQLException {
        try {
            return open(host.url(), host.direct(), session -> {
                if (PostgresProbes.isPooled(session, JdbcDriver.get().backendPid(session.connection()))) {
                    return null;
                }
                session.execute(ServerSettings.statement(sessionSettings, false));
                return PostgresProbes.checkWritable(session);
            });
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("unsupported startup parameter")) {
                return null;
            }
            throw e;
        }
    }

    /** Null if {@code prepare} returns that. */
    private static @Nullable Session open(String url, Properties properties, Work<Session> prepare)
            throws SQLException {
        // DriverManager does not see the drivers of a child class loader, so it is only asked for the application's
        // wrappers.
        Connection connection = JdbcDriver.get().connect(url, properties);
        Session session = new Session(connection == null ? DriverManager.getConnection(url, properties) : connection);
        Session prepared = null;
        try {
            if (prepare.run(session) != null) {
                // The timeout was for the login. Calls have their own.
                session.connection().setNetworkTimeout(Runnable::run, 0);
                prepared = session;
            }
            return prepared;
        } finally {
            if (prepared == null) {
                session.close();
            }
        }
    }

    @Override
    public Fault classify(SQLException error) {
        return DatabaseException.of(address, error).fault();
    }

    @Override
    public DatabaseException failure(SQLException error, boolean isBeforeWork) {
        return error.getCause() instanceof DatabaseException ofHosts
                ? ofHosts
                : DatabaseException.of(address, error, isBeforeWork);
    }
}
