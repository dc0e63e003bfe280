package dev.inlay.services.mysql;

import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.lock.LockStore;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.lock.LockStoreKit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The store keeps what every lock store promises. Each server gets the driver of its vendor. */
class MySqlLockStoreKitTests {

    @Nested
    class OnMariaDb extends OnServer {
        OnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class OnMySql extends OnServer {
        OnMySql() {
            super(Vendor.MYSQL);
        }
    }

    abstract static class OnServer extends LockStoreKit {

        private final MySqlServer server;
        private final String database;

        OnServer(Vendor vendor) {
            server = MySqlServer.shared(vendor);
            database = server.createDatabase();
        }

        @Override
        protected LockStore createStore(TimeSource time) {
            return Components.manifest("LockStore", server.jdbcUrl(database))
                    .at(time)
                    .create(LockStore.class);
        }

        @Test
        void tokensGrowWhenARowIsLostOrTheClockIsBehindIt() {
            LockStore store = (LockStore) component();
            Duration hour = Duration.ofHours(1);
            long old = result(store.tryLock("lost", "a", hour));

            server.execute("DELETE FROM " + database + ".inlay_locks");
            assertThat(result(store.renew("lost", "a", hour))).isFalse();
            assertThat(result(store.tryLock("lost", "b", hour))).isGreaterThan(old);

            server.execute("UPDATE " + database + ".inlay_locks SET owner = NULL, token = " + 2 * old);
            assertThat(result(store.tryLock("lost", "c", hour))).isEqualTo(2 * old + 1);
        }

        @Test
        void theCleanupKeepsHeldLocksAndTokensThatTheClockHasNotPassed() {
            server.execute("INSERT INTO " + database + ".inlay_locks VALUES ('old', NULL, 1, 1),"
                    + " ('held', 'a', 9000000000000000, 1), ('ahead', NULL, 1, 9000000000000000)");
            VirtualTimeScheduler time = VirtualTimeScheduler.create();
            LockStore store = createStore(TimeSource.of(time));
            Calls.await(store.init());

            time.advanceTimeBy(Duration.ofMinutes(1));

            Awaitility.await()
                    .atMost(Calls.TIMEOUT)
                    .untilAsserted(() -> assertThat(server.execute("SELECT lock_key FROM " + database + ".inlay_locks"))
                            .containsExactlyInAnyOrder("held", "ahead"));
            Calls.await(store.close());
        }
    }
}
