package dev.inlay.internal.network.scheduler;

import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.time.Sessions;
import dev.inlay.protocol.internal.scheduler.Host;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchHostsRequest;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Asks one of the configured schedulers for the addresses of all, now and after each change. Thread-safe. */
final class HostWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HostWatch.class);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    private final List<String> configured;
    private final Function<String, ManagedChannel> connect;
    private final Consumer<List<String>> listener;

    /** A scheduler that starts together with this process, as with {@code inlay run}, may miss the first attempts. */
    private final AtomicLong failuresBeforeWarning = new AtomicLong(2);

    /** @param listener receives the addresses; it must not block */
    HostWatch(List<String> configured, Function<String, ManagedChannel> connect, Consumer<List<String>> listener) {
        this.configured = configured;
        this.connect = connect;
        this.listener = listener;
    }

    /** Watches until it is cancelled. */
    Mono<Void> run(TimeSource time) {
        return Sessions.keepOpen(Mono.defer(this::session), FIRST_PAUSE, MAX_PAUSE, time);
    }

    private Mono<Void> session() {
        String address = configured.get(ThreadLocalRandom.current().nextInt(configured.size()));
        ManagedChannel channel = connect.apply(address);
        return ReactiveCalls.stream(
                        channel, SchedulerGrpc.getWatchHostsMethod(), WatchHostsRequest.getDefaultInstance())
                .doOnNext(response -> received(
                        response.getHostsList().stream().map(Host::getAddress).toList()))
                .then()
                .onErrorResume(HostWatch::isOld, old -> {
                    received(configured);
                    return Mono.never();
                })
                .doOnError(error -> failed(address, error))
                .doFinally(signal -> channel.shutdownNow());
    }

    /** Schedulers before Dapr 1.15 do not have the method. */
    private static boolean isOld(Throwable error) {
        return Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED;
    }

    private void received(List<String> addresses) {
        failuresBeforeWarning.set(0);
        LOG.info("Connected and received scheduler hosts addresses: {}", addresses);
        listener.accept(addresses);
    }

    /** Warns once until the next success. */
    private void failed(String address, Throwable error) {
        if (failuresBeforeWarning.getAndDecrement() != 0) {
            LOG.debug("Failed to connect to scheduler host: {}: {}", address, GoStatus.text(error));
        } else {
            LOG.warn(
                    "Failed to connect to scheduler host: {}: {} (reconnecting; jobs and reminders wait)",
                    address,
                    GoStatus.text(error));
        }
    }
}
