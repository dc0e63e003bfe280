package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Receives notifications on a connection and a thread of its own. */
record ChannelListener(PostgresConnector connector, Duration timeout, TimeSource time) {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** Beyond these, a slow subscriber gets an error, and compares all that it knows. Each has at most 8,000 bytes. */
    private static final int MAX_WAITING = 4_096;

    /** A connection that was listening has shown that its server is gone, or has become read-only. */
    static final class LostException extends RuntimeException {

        private static final long serialVersionUID = 1;

        final DatabaseException failure;

        LostException(DatabaseException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    /**
     * Listens to a channel. A pooler would give the notifications to whichever client has the session next, so behind one there is an
     * empty notification at short intervals instead.
     *
     * @return the payloads; fails with the connection, and when the server becomes read-only
     */
    Flux<String> listen(String channel, Runnable whenListening) {
        Flux<Optional<String>> signals = Flux.using(
                () -> BlockingThreads.create(1, "inlay-postgres-listen"),
                thread -> Flux.create(sink -> thread.schedule(() -> receive(channel, sink))),
                Scheduler::dispose);
        Flux<String> notifications = signals.onBackpressureBuffer(MAX_WAITING)
                .publishOn(DetachedScheduler.INSTANCE)
                .handle((signal, next) -> signal.ifPresentOrElse(next::next, whenListening));
        Flux<String> polls = Flux.interval(POLL_INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .map(tick -> "");
        return notifications.concatWith(polls);
    }

    /** Emits an empty element when it begins to listen. Completes only behind a pooler. */
    private void receive(String channel, FluxSink<Optional<String>> sink) {
        boolean isConnected = false;
        try (Session session = connector.isPooled() ? null : connector.open()) {
            if (session != null && !connector.isPooled()) {
                isConnected = true;
                sink.onCancel(() -> Schedulers.boundedElastic().schedule(session::abort));
                receive(session, channel, sink);
            }
            sink.complete();
        } catch (SQLException e) {
            if (!sink.isCancelled()) {
                DatabaseException failure = connector.failure(e, !isConnected);
                sink.error(isConnected ? new LostException(failure) : failure);
            }
        } catch (RuntimeException e) {
            sink.error(e);
        }
    }

    private void receive(Session session, String channel, FluxSink<Optional<String>> sink) throws SQLException {
        JdbcDriver driver = JdbcDriver.get();
        session.limitResponseTime(timeout);
        session.execute("listen " + channel);
        sink.next(Optional.empty());
        long checked = time.nanoTime();
        while (!sink.isCancelled()) {
            for (String payload : driver.notifications(session.connection(), (int) CHECK_INTERVAL.toMillis())) {
                sink.next(Optional.of(payload));
            }
            // A connection that only waits would not notice for hours that its server has vanished or was demoted.
            if (time.since(checked).compareTo(CHECK_INTERVAL) >= 0) {
                connector.checkUrl(session);
                PostgresProbes.checkWritable(session);
                checked = time.nanoTime();
            }
        }
    }
}
