package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Opens connections to the host that accepts writes, and detects a pooler in front of it. */
final class PostgresConnector implements Connector {

    /** The time after which the next host is tried as well: one that is switched off refuses nothing. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    /** A data source without a timeout of its own keeps a thread for each login that gets no response. */
    private static final int MAX_PENDING_LOGINS = 256;

    private final Semaphore logins = new Semaphore(MAX_PENDING_LOGINS);
    private final ThreadFactory threads = DetachedThreads.factory("inlay-postgres-login");
    private final SessionLogins sessions;
    private final String address;
    private final Hosts hosts;
    private final Duration loginTimeout;
    private final Map<String, String> sessionSettings;

    /** The host that was the primary last. */
    private volatile int first;

    private volatile boolean isPooled;

    private volatile InitialSettings initialSettings = InitialSettings.NONE;

    /** The servers with the settings of this moment. May block. */
    interface Hosts {
        List<Host> current() throws SQLException;

        /** Changes when open connections must be replaced; empty if it is not known. */
        default String url() {
            return "";
        }
    }

    /**
     * A server, with the driver's properties for it.
     *
     * @param address for messages
     * @param pooled connect without what outlasts a transaction: prepared statements and settings
     */
    record Host(String address, Login direct, Login pooled) {}

    /** @param sessionSettings for connections without a pooler */
    PostgresConnector(String address, Hosts hosts, Duration loginTimeout, Map<String, String> sessionSettings) {
        this.address = address;
        this.hosts = hosts;
        this.sessions = new SessionLogins(hosts::url, TimeSource.system());
        this.loginTimeout = loginTimeout;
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

    /** That of the latest connection. */
    InitialSettings initialSettings() {
        return initialSettings;
    }

    /** Whether a new connection would log in as another user, as with the short-lived users of Vault. Blocks. */
    boolean hasFormerUser(Session session) throws SQLException {
        return !sessions.hasUserOf(session, currentHosts().get(0).direct());
    }

    /** See {@link SessionLogins#checkUrl}. */
    void checkUrl(Session session) throws SQLException {
        sessions.checkUrl(session);
    }

    /** Within the timeout of a login, because the application's code may ask a service for the password. */
    private List<Host> currentHosts() throws SQLException {
        FutureTask<List<Host>> lookup = new FutureTask<>(hosts::current);
        try {
            return onLoginThread(lookup)
                    .thenApply(done -> lookup)
                    .get(loginTimeout.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            throw new SQLException(DatabaseException.of(address, Objects.requireNonNullElse(e.getCause(), e), true));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException(e);
        } catch (TimeoutException e) {
            lookup.cancel(true);
            throw timedOut();
        }
    }

    /** Never completes if too many are pending. */
    private CompletableFuture<Void> onLoginThread(Runnable work) {
        return logins.tryAcquire()
                ? CompletableFuture.runAsync(
                                work, task -> threads.newThread(task).start())
                        .whenComplete((done, error) -> logins.release())
                : new CompletableFuture<>();
    }

    private SQLException timedOut() {
        return new SQLTimeoutException("no response to the login within " + Durations.format(loginTimeout), "08001");
    }

    @Override
    public Session open() throws SQLException {
        String url = sessions.readUrl();
        List<Host> current = currentHosts();
        CompletableFuture<Session> winner = new CompletableFuture<>();
        List<DatabaseException> failures = new CopyOnWriteArrayList<>();
        connectWithHedging(current, winner, failures);
        // A login that succeeds later closes its connection.
        if (winner.cancel(false)) {
            if (failures.size() < current.size()) {
                failures.add(DatabaseException.of(address, timedOut()));
            }
            throw new SQLException(DatabaseException.ofAll(failures));
        }
        Session session = Objects.requireNonNull(winner.getNow(null));
        sessions.add(session, url, current.get(0).direct());
        return session;
    }

    /** Returns when one host has accepted, or all have failed or timed out. */
    private void connectWithHedging(
            List<Host> current, CompletableFuture<Session> winner, List<DatabaseException> failures) {
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        int start = first;
        for (int i = 0; i < current.size() && !winner.isDone(); i++) {
            int index = (start + i) % current.size();
            CompletableFuture<Void> attempt = onLoginThread(() -> attempt(current.get(index), index, winner, failures));
            attempts.add(attempt);
            CompletableFuture.anyOf(winner, attempt)
                    .completeOnTimeout(address, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        CompletableFuture.anyOf(winner, CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new)))
                .completeOnTimeout(address, loginTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private void attempt(Host host, int index, CompletableFuture<Session> winner, List<DatabaseException> failures) {
        try {
            Session session = open(host);
            if (winner.complete(session)) {
                first = index;
            } else {
                session.close();
            }
        } catch (SQLException | RuntimeException e) {
            failures.add(DatabaseException.of(host.address(), e));
        }
    }

    private Session open(Host host) throws SQLException {
        Session direct = isPooled ? null : openDirect(host.direct());
        if (direct != null) {
            return direct;
        }
        isPooled = true;
        return Objects.requireNonNull(open(host.pooled(), session -> {
            PostgresProbes.checkWritable(session);
            initialSettings =
                    InitialSettings.behindPooler(session, host.pooled().initSql());
            return session;
        }));
    }

    /** Null if the host is a pooler. */
    private @Nullable Session openDirect(Login login) throws SQLException {
        try {
            return open(login, session -> {
                if (PostgresProbes.isPooled(session, JdbcDriver.get().backendPid(session.connection()))) {
                    return null;
                }
                PostgresProbes.checkWritable(session);

                initialSettings = InitialSettings.initialize(session, login.initSql());
                session.execute(ServerSettings.statement(sessionSettings, false));
                PostgresProcessLimit.identify(session);
                return session;
            });
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("unsupported startup parameter")) {
                return null;
            }
            throw e;
        }
    }

    /** Null if {@code prepare} returns that. */
    private @Nullable Session open(Login login, Work<Session> prepare) throws SQLException {
        Session session = new Session(login.opener().open(login.url(), login.properties()));
        Session prepared = null;
        try {
            if (session.connection().getNetworkTimeout() == 0) {
                session.limitResponseTime(loginTimeout);
            }
            JdbcDriver.get()
                    .configure(
                            session.connection(),
                            Integer.parseInt(login.properties().getProperty("prepareThreshold", "0")));
            if (JdbcDriver.get().mergesInserts(session.connection())) {
                session.sendInsertsSingly();
            }
            if (prepare.run(session) != null) {
                // The timeout was for the login. Calls have their own.
                session.limitResponseTime(Duration.ZERO);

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
        // As after a failover, all connections are replaced and the work is repeated.
        return error instanceof SessionLogins.OutdatedException
                ? Fault.READ_ONLY
                : DatabaseException.of(address, error).fault();
    }

    @Override
    public DatabaseException failure(SQLException error, boolean isBeforeWork) {
        return error.getCause() instanceof DatabaseException ofHosts
                ? ofHosts
                : DatabaseException.of(address, error, isBeforeWork);
    }
}
