package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;

class LockWaitsTests {

    /** Fails each attempt with a lock timeout. */
    private static final class Locked implements Connector {

        final AtomicInteger attempts = new AtomicInteger();

        @Override
        public String address() {
            return "db:5432/shop";
        }

        @Override
        public Session open() throws SQLException {
            attempts.incrementAndGet();
            throw new SQLException("lock timeout", DatabaseException.LOCK_TIMEOUT);
        }

        @Override
        public Fault classify(SQLException error) {
            return Fault.OTHER;
        }

        @Override
        public RuntimeException failure(SQLException error, boolean isBeforeWork) {
            return DatabaseException.of(address(), error, isBeforeWork);
        }
    }

    @Test
    void callersThatGiveUpWaitingForALockCauseOneWarning() {
        Locked server = new Locked();
        TimeSource time = TimeSource.system();
        ConnectionPool pool = new ConnectionPool("test", server, 1, Duration.ZERO, time);
        LockWaits locks = new LockWaits(
                new Database(pool, SessionSetup.NONE, Duration.ofMinutes(10)), "state", new AtomicBoolean(), time);
        Logger logger = (Logger) LoggerFactory.getLogger(LockWaits.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            for (int caller = 0; caller < 2; caller++) {
                int before = server.attempts.get();
                Disposable write = locks.update("update state").subscribe();
                // One attempt may still be that of the previous caller.
                await().atMost(Calls.TIMEOUT).until(() -> server.attempts.get() >= before + 3);
                write.dispose();
            }

            assertThat(lines.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .singleElement()
                    .asString()
                    .contains("db:5432/shop", "locked by an open transaction", "'state'::regclass");
        } finally {
            logger.detachAppender(lines);
            Calls.await(pool.close());
        }
    }
}
