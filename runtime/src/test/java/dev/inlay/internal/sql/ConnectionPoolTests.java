package dev.inlay.internal.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The pool's decisions, with connections that only record what is done to them. The components' tests have real servers. */
class ConnectionPoolTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration IDLE_TIME = Duration.ofMinutes(5);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final FakeConnector server = new FakeConnector();
    private final Database database = new Database(
            new ConnectionPool("test", server, 2, IDLE_TIME, TimeSource.of(clock)), SessionSetup.NONE, TIMEOUT);
    private final Semaphore started = new Semaphore(0);
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    private static final class FakeConnector implements Connector {

        final AtomicInteger open = new AtomicInteger();
        final Semaphore refusals = new Semaphore(0);
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile int maxConnections = Integer.MAX_VALUE;
        volatile Runnable onAbort = () -> {};

        @Override
        public String address() {
            return "fake";
        }

        @Override
        public Session open() throws SQLException {
            if (open.get() >= maxConnections) {
                refusals.release();
                throw new SQLException("too many connections", "OTHER");
            }
            open.incrementAndGet();
            AtomicBoolean isClosed = new AtomicBoolean();
            return new Session((Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                        String name = method.getName();
                        calls.add(name);
                        if (name.equals("abort")) {
                            onAbort.run();
                        }
                        if ((name.equals("close") || name.equals("abort")) && !isClosed.getAndSet(true)) {
                            open.decrementAndGet();
                        }
                        return name.equals("isClosed") ? isClosed.get() : true;
                    }));
        }

        @Override
        public Fault classify(SQLException error) {
            return Fault.valueOf(error.getSQLState());
        }

        @Override
        public RuntimeException failure(SQLException error, boolean isBeforeWork) {
            return new IllegalStateException(isBeforeWork ? "before" : "during", error);
        }
    }

    @AfterEach
    void close() {
        release.complete(null);
        database.pool().close().block(LIMIT);
        Awaitility.await().atMost(LIMIT).until(() -> server.open.get() == 0);
    }

    private String block(Session session) {
        started.release();
        release.join();
        return "done";
    }

    private CompletableFuture<String> occupyAConnection() {
        CompletableFuture<String> call = database.run(0, this::block).toFuture();
        started.acquireUninterruptibly();
        return call;
    }

    @Test
    void aCallWaitsForAnOpenConnectionIfTheServerRefusesAnotherOne() {
        server.maxConnections = 1;
        occupyAConnection();

        CompletableFuture<String> second = database.run(0, session -> "second").toFuture();
        server.refusals.acquireUninterruptibly();
        release.complete(null);

        assertThat(second).succeedsWithin(LIMIT).isEqualTo("second");
    }

    @Test
    void withoutAnyConnectionACallFailsWithTheRefusal() {
        server.maxConnections = 0;

        assertThat(database.run(0, session -> "").toFuture())
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withMessageContaining("before")
                .havingRootCause()
                .withMessage("too many connections");
    }

    @Test
    void theTimeoutAbortsRunningWorkAndKeepsWaitingWorkFromStarting() {
        CompletableFuture<String> running = occupyAConnection();
        occupyAConnection().cancel(true);
        AtomicBoolean hasRun = new AtomicBoolean();
        CompletableFuture<Boolean> waiting =
                database.run(0, session -> hasRun.getAndSet(true)).toFuture();

        clock.advanceTimeBy(TIMEOUT);

        assertThat(running)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withMessageContaining("during")
                .withRootCauseInstanceOf(SQLTimeoutException.class);
        assertThat(waiting).failsWithin(LIMIT).withThrowableThat().withMessageContaining("before");
        // That of the cancelled call, too.
        Awaitility.await().atMost(LIMIT).until(() -> server.open.get() == 0);
        release.complete(null);
        assertThat(database.run(0, session -> "next").block(LIMIT)).isEqualTo("next");
        assertThat(hasRun).isFalse();
    }

    @Test
    void anAbortThatBlocksDelaysNoOtherTimeout() {
        server.onAbort = release::join;
        occupyAConnection();
        clock.advanceTimeBy(TIMEOUT);
        Awaitility.await().atMost(LIMIT).until(() -> server.calls.contains("abort"));
        CompletableFuture<String> second = occupyAConnection();

        CompletableFuture<Void> timer = CompletableFuture.runAsync(() -> clock.advanceTimeBy(TIMEOUT));

        assertThat(timer).succeedsWithin(LIMIT);
        assertThat(second).failsWithin(LIMIT).withThrowableThat().withRootCauseInstanceOf(SQLTimeoutException.class);
    }

    @Test
    void aCancelledTransactionIsRolledBack() {
        CompletableFuture<String> call = database.transaction(0, this::block).toFuture();
        started.acquireUninterruptibly();

        call.cancel(true);
        release.complete(null);

        Awaitility.await().atMost(LIMIT).until(() -> server.calls.contains("rollback"));
        assertThat(server.calls).doesNotContain("commit");
    }

    @Test
    void workIsRepeatedOnlyIfItHasHadNoEffect() {
        assertThat(attempts("DISCONNECTED", work -> database.run(0, work))).isEqualTo(1);
        assertThat(attempts("DISCONNECTED", database::read)).isEqualTo(2);
        assertThat(attempts("READ_ONLY", work -> database.run(0, work))).isEqualTo(3);
        assertThat(server.open).as("connections to a server that has failed").hasValue(0);
        assertThat(attempts("OTHER", database::read)).isEqualTo(1);
        assertThat(server.open).hasValue(1);
    }

    private static int attempts(String fault, Function<Work<String>, Mono<String>> call) {
        AtomicInteger attempts = new AtomicInteger();
        Mono<String> failing = call.apply(session -> {
            attempts.incrementAndGet();
            throw new SQLException("failed", fault);
        });
        assertThat(failing.toFuture()).failsWithin(LIMIT);
        return attempts.get();
    }

    @Test
    void anUnusedConnectionIsClosed() {
        database.run(0, session -> "").block(LIMIT);
        assertThat(server.open).hasValue(1);

        Awaitility.await().atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(IDLE_TIME);
            return server.open.get() == 0;
        });
    }
}
