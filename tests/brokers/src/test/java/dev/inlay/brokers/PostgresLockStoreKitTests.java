package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.lock.LockStoreKit;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.retry.Retry;

/** The PostgreSQL store keeps what every lock store promises, on a real server. */
class PostgresLockStoreKitTests extends LockStoreKit {

    private static final Duration HOUR = Duration.ofHours(1);

    private static PostgresServer server;
    private static String database;

    @BeforeAll
    static void startServer() throws IOException, SQLException {
        server = PostgresServer.start();
        database = server.createDatabase();
        // The store must not depend on the default.
        execute("alter database " + database + " set default_transaction_isolation = 'serializable'");
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static boolean hasRow(String key) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                PreparedStatement statement = connection.prepareStatement("select from inlay_locks where key = ?")) {
            statement.setString(1, key);
            return statement.executeQuery().next();
        }
    }

    private static TestManifest manifest(String url) {
        return TestManifest.of("lock.postgresql").with("connectionString", url);
    }

    @Override
    protected LockStore createStore(TimeSource time) {
        return manifest(server.url(database)).at(time).create(LockStore.class);
    }

    @Test
    void aLockAndTheOrderOfTokensSurviveACrashOfTheServer() throws IOException {
        LockStore store = (LockStore) component();
        long old = result(store.tryLock("crash", "a", HOUR));

        server.kill();
        server.restart();

        Retry untilConnected = Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(20));
        assertThat(await(store.tryLock("crash", "b", HOUR).retryWhen(untilConnected)))
                .isNull();
        assertThat(result(store.renew("crash", "a", HOUR).retryWhen(untilConnected)))
                .isTrue();
        assertThat(result(store.unlock("crash", "a").then(store.tryLock("crash", "b", HOUR))))
                .isGreaterThan(old);
    }

    @Test
    void tokensGrowWhenARowIsLostOrTheClockIsBehindIt() throws SQLException {
        LockStore store = (LockStore) component();
        long old = result(store.tryLock("lost", "a", HOUR));

        execute("delete from inlay_locks where key = 'lost'");
        assertThat(result(store.renew("lost", "a", HOUR))).isFalse();
        assertThat(result(store.tryLock("lost", "b", HOUR))).isGreaterThan(old);

        execute("update inlay_locks set owner = null, token = " + 2 * old + " where key = 'lost'");
        assertThat(result(store.tryLock("lost", "c", HOUR))).isEqualTo(2 * old + 1);
    }

    @Test
    void theCleanupKeepsHeldLocksAndTokensThatTheClockHasNotPassed() throws SQLException {
        execute("""
                insert into inlay_locks values
                  ('old', null, now() - interval '1 hour', 1),
                  ('held', 'a', now() + interval '1 hour', 1),
                  ('ahead', null, now() - interval '1 hour', 9000000000000000)""");
        VirtualTimeScheduler time = VirtualTimeScheduler.create();
        LockStore store = createStore(TimeSource.of(time));
        await(store.init());

        time.advanceTimeBy(Duration.ofMinutes(1));

        Awaitility.await().atMost(Calls.TIMEOUT).until(() -> !hasRow("old"));
        assertThat(hasRow("held")).isTrue();
        assertThat(hasRow("ahead")).isTrue();
        await(store.close());
    }

    @Test
    void aUserWithoutDdlRightsIsGivenTheStatementsAndWorksAfterThem() throws SQLException {
        execute("create user plain; create schema limited; grant usage on schema limited to plain");
        LockStore store = manifest(server.url(database))
                .with("user", "plain")
                .with("tablePrefix", "limited.")
                .create(LockStore.class);

        String message = String.valueOf(failureOf(store.init()).getMessage());
        execute(message.substring(message.indexOf("statements:") + "statements:".length(), message.lastIndexOf(';')));

        assertThat(result(store.init().then(store.tryLock("k", "a", HOUR)))).isPositive();
        await(store.close());
    }

    @Test
    void oneOfManyContendersGetsALockThroughPgBouncer(@TempDir Path folder) throws IOException {
        try (PgBouncer pooler = new PgBouncer(server.port(), "transaction", 2, folder)) {
            LockStore store = manifest(server.url(database))
                    .with("port", Integer.toString(pooler.port()))
                    .create(LockStore.class);
            await(store.init());

            List<String> winners = result(Flux.range(0, 16)
                    .flatMap(each -> store.tryLock("pooled", "o" + each, HOUR).map(token -> "o" + each))
                    .collectList());

            assertThat(winners).hasSize(1);
            assertThat(result(store.renew("pooled", winners.get(0), HOUR))).isTrue();
            assertThat(result(store.unlock("pooled", winners.get(0)))).isEqualTo(UnlockStatus.SUCCESS);
            await(store.close());
        }
    }
}
