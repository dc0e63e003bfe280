package dev.inlay.internal.network.placement;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.placement.PlacementMember;
import dev.inlay.internal.placement.PlacementSession;
import dev.inlay.internal.placement.PlacementView;
import dev.inlay.internal.placement.TablePlacement;
import dev.inlay.internal.placement.TypeCollisions;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Sessions;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Placement by a service of the control plane. Prefers Inlay's protocol, and uses Dapr's if the service does not know it.
 *
 * <p>If the connection is lost, the service gives the actors of this instance to others. So they are deactivated here, and no
 * actor has a location until the service has sent new tables. If the service shuts down, it gives them to nobody: calls in progress
 * continue, and after the restart each instance waits for the {@code AbsentHosts}.
 */
public final class PlacementClient extends TablePlacement {

    private static final Logger LOG = LoggerFactory.getLogger(PlacementClient.class);

    private static final Duration MIN_BACKOFF = Duration.ofMillis(200);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

    /** How long after its own return this instance waits for the other hosts of a service that has restarted. */
    private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(10);

    /** With this description, the services of Inlay and Dapr end the streams when they shut down. */
    private static final String SHUTTING_DOWN = "placement server is shutting down";

    private final AppIdentity app;
    private final List<String> addresses;
    private final PlacementTransport transport;
    private final Duration roundTimeout;
    private final TimeSource time;
    private final Disposable.Swap connecting = Disposables.swap();
    private final Disposable.Swap returning = Disposables.swap();
    private volatile @Nullable PlacementSession session;
    private volatile Runnable restartListener = () -> {};

    /** The number of failed attempts since the last connection. */
    private volatile int failures;

    /**
     * @param addresses the placement services, of which one is the leader
     * @param roundTimeout how long a step of a change may take in Dapr's protocol, until the connection counts as lost
     */
    public PlacementClient(
            AppIdentity app,
            List<String> addresses,
            PlacementTransport transport,
            Duration roundTimeout,
            TimeSource time) {
        this.app = app;
        this.addresses = List.copyOf(addresses);
        this.transport = transport;
        this.roundTimeout = roundTimeout;
        this.time = time;
    }

    @Override
    public void onRestart(Runnable restarts) {
        restartListener = restarts;
    }

    @Override
    public void start(PeerAddress self) {
        PlacementMember member =
                new PlacementMember(app, self, this::hostedTypes, directory, listener(), new TypeCollisions());
        connecting.update(Sessions.keepOpen(Mono.defer(() -> connect(member)), MIN_BACKOFF, MAX_BACKOFF, time)
                .subscribe());
    }

    /** Keeps a connection until it is lost. Never fails. */
    private Mono<Void> connect(PlacementMember member) {
        String address = addresses.get(failures % addresses.size());
        return run(new VersionedSession(member, transport, time), address)
                .onErrorResume(
                        error -> Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED,
                        error -> run(new RoundSession(member, transport, roundTimeout, time), address))
                .then(Mono.<Void>error(() -> new IllegalStateException("the stream has ended")))
                .onErrorResume(error -> disconnected(address, error));
    }

    private Mono<Void> run(PlacementSession opened, String address) {
        return Mono.defer(() -> {
            session = opened;
            return opened.run(address);
        });
    }

    private Mono<Void> disconnected(String address, Throwable error) {
        session = null;
        boolean wasConnected = directory.view().isCurrent();
        if (wasConnected && isShutdown(error)) {
            restarting();
            return Mono.empty();
        } else if (wasConnected) {
            LOG.warn("Placement stream closed: {}. Reconnecting...", ErrorMessages.of(error));
            failures = 0;
        } else if (failures > 2 && Integer.bitCount(failures) == 1) {
            // Less and less often. The service may be starting together with this application.
            LOG.warn("Failed to connect to placement service: {}: {}. Retrying...", address, ErrorMessages.of(error));
        }
        failures++;
        if (wasConnected) {
            return cancelAll();
        }
        directory.replace(PlacementView.UNKNOWN);
        return Mono.empty();
    }

    private static boolean isShutdown(Throwable error) {
        Status status = Status.fromThrowable(error);
        return status.getCode() == Status.Code.UNAVAILABLE && SHUTTING_DOWN.equals(status.getDescription());
    }

    private void restarting() {
        LOG.info("Placement is shutting down. Actor calls in progress continue, and new ones wait until it is back");
        failures = 1;
        returning.update(Disposables.disposed());
        directory.awaitHostsAfterRestart();
        restartListener.run();
        returning.update(awaitReady()
                .then(Mono.delay(RETURN_TIMEOUT, time.scheduler()))
                .subscribe(late -> directory.forgetAbsentHosts()));
    }

    private Mono<Void> awaitReady() {
        return Mono.defer(() -> {
            Mono<Void> next = nextChange();
            return isReady() ? Mono.empty() : next.then(awaitReady());
        });
    }

    @Override
    public Mono<Void> announce(Set<String> types) {
        PlacementSession open = session;
        if (open != null) {
            open.report();
        }
        return awaitHosted(types);
    }

    private Mono<Void> awaitHosted(Set<String> types) {
        return Mono.defer(() -> {
            Mono<Void> next = nextChange();
            PlacementView now = directory.view();
            boolean isDone = !hostedTypes().equals(types)
                    || !now.isCurrent()
                    || (now.isSettled() && now.tables().localTypes().equals(types));
            return isDone ? Mono.empty() : next.then(awaitHosted(types));
        });
    }

    @Override
    public boolean canWaitForTurns() {
        PlacementSession open = session;
        return open != null && open.canWaitForTurns();
    }

    @Override
    public @Nullable String drainingHostName(String type, String id) {
        PlacementSession open = session;
        return open == null ? null : open.drainingHost(type, id);
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            connecting.dispose();
            returning.dispose();
            return cancelAll().doFinally(end -> transport.close());
        });
    }
}
