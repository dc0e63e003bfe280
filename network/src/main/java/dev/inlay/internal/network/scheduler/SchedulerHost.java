package dev.inlay.internal.network.scheduler;

import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.time.Sessions;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.time.TimeSource;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** One instance of the scheduler: the connection for calls, and the streams of due jobs. Thread-safe. */
final class SchedulerHost {

    private static final Logger LOG = LoggerFactory.getLogger(SchedulerHost.class);

    /** Dapr's number. A scheduler distributes jobs evenly over streams, so instances with fewer streams would get less. */
    private static final int STREAMS = 3;

    /** For the triggers in progress of one stream. Their data are copied several times on the way to the application. */
    private static final long STREAM_BYTES = Runtime.getRuntime().maxMemory() / 64;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    private final String address;
    private final ManagedChannel channel;
    private final JobHandlers handlers;
    private final TriggerLog log;
    private final TimeSource time;
    private final long instance = ThreadLocalRandom.current().nextLong();
    private final Disposable.Swap streams = Disposables.swap();
    private final AtomicBoolean isFailing = new AtomicBoolean();

    SchedulerHost(String address, ManagedChannel channel, JobHandlers handlers, TriggerLog log, TimeSource time) {
        this.address = address;
        this.channel = channel;
        this.handlers = handlers;
        this.log = log;
        this.time = time;
    }

    String address() {
        return address;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Whether calls can be expected to succeed. */
    boolean isReachable() {
        return channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE;
    }

    /**
     * Receives other jobs. The previous streams end after their deliveries in progress.
     *
     * @param initial which jobs; null for none
     */
    void watch(@Nullable WatchJobsRequest initial) {
        Disposable.Composite opened = Disposables.composite();
        for (int i = 0; initial != null && i < STREAMS; i++) {
            AtomicBoolean isFirst = new AtomicBoolean(i == 0);
            Mono<Void> session = Mono.defer(() -> {
                channel.resetConnectBackoff();
                return JobStream.open(
                        channel,
                        ExtraFields.withInstance(initial, instance),
                        handlers,
                        log,
                        STREAM_BYTES,
                        () -> connected(initial, isFirst.getAndSet(false)));
            });
            opened.add(Sessions.keepOpen(session.doOnError(this::failed), FIRST_PAUSE, MAX_PAUSE, time)
                    .subscribe());
        }
        streams.update(opened);
    }

    private void connected(WatchJobsRequest initial, boolean isFirst) {
        if (isFailing.getAndSet(false) || isFirst) {
            LOG.info(
                    "Scheduler stream connected for {} at {}",
                    initial.getInitial().getAcceptJobTypesList(),
                    address);
        }
    }

    /** Logs the first failure until the next success. */
    private void failed(Throwable error) {
        if (isFailing.getAndSet(true)) {
            LOG.debug("Failed to watch scheduler jobs at {}, retrying: {}", address, GoStatus.text(error));
        } else {
            LOG.warn("Failed to watch scheduler jobs at {}, retrying: {}", address, GoStatus.text(error));
        }
    }

    /** Closes the connection after the deliveries in progress. */
    void leave() {
        streams.dispose();
        channel.shutdown();
    }

    /** Closes the connection. */
    void close() {
        streams.dispose();
        channel.shutdownNow();
    }
}
