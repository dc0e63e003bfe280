package dev.inlay.placement;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorMessages;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.Sessions;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
 * continue, and after the restart each instance waits for the {@link AbsentHosts}.
 */
@InternalApi
public final class PlacementClient implements Placement {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.actor.placement");

    private static final Duration MIN_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** How long after its own return this instance waits for the other hosts of a service that has restarted. */
    private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(10);

    /** With this description, the services of Inlay and Dapr end the streams when they shut down. */
    private static final String SHUTTING_DOWN = "placement server is shutting down";

    private final AppIdentity app;
    private final List<String> addresses;
    private final PlacementTransport transport;
    private final Duration roundTimeout;
    private final TimeSource time;
    private final PlacementDirectory directory = new PlacementDirectory();
    private final Disposable.Swap connecting = Disposables.swap();
    private final Disposable.Swap returning = Disposables.swap();
    private final Set<String> everHosted = ConcurrentHashMap.newKeySet();
    private volatile Set<String> hosted = Set.of();
    private volatile @Nullable PlacementSession session;
    private volatile MoveListener listener = (types, isConnected) -> Mono.empty();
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
    public void onMove(MoveListener moves) {
        listener = moves;
    }

    @Override
    public void onRestart(Runnable restarts) {
        restartListener = restarts;
    }

    @Override
    public void start(PeerAddress self) {
        PlacementMember member = new PlacementMember(app, self, () -> hosted, directory, listener);
        connecting.update(Sessions.keepOpen(Mono.defer(() -> connect(member)), MIN_PAUSE, MAX_PAUSE, time)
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
        directory.replace(PlacementView.UNKNOWN);
        return wasConnected ? listener.moved(hosted, false) : Mono.empty();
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
    public Mono<Void> host(Set<String> types) {
        return Mono.defer(() -> {
            Set<String> next = Set.copyOf(types);
            hosted = next;
            everHosted.addAll(next);
            PlacementSession open = session;
            if (open != null) {
                open.report();
            }
            return awaitHosted(next).then(Mono.defer(() -> awaitEnd(next)));
        });
    }

    /** The connection must stay open until the actors of all other types have ended, because others start them when it closes. */
    private Mono<Void> awaitEnd(Set<String> types) {
        Set<String> removed = new HashSet<>(everHosted);
        removed.removeAll(types);
        return removed.isEmpty() ? Mono.empty() : listener.moved(removed, true);
    }

    private Mono<Void> awaitHosted(Set<String> types) {
        return Mono.defer(() -> {
            Mono<Void> next = nextChange();
            PlacementView now = directory.view();
            boolean isDone = !hosted.equals(types)
                    || !now.isCurrent()
                    || (now.isSettled() && now.tables().localTypes().equals(types));
            return isDone ? Mono.empty() : next.then(awaitHosted(types));
        });
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return directory.find(type, id);
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return directory.locate(type, id);
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return directory.view().belongsHere(type, id);
    }

    @Override
    public Mono<Void> nextChange() {
        return directory.nextChange();
    }

    @Override
    public int epoch() {
        return directory.epoch();
    }

    @Override
    public boolean hasOtherHosts(Set<String> types) {
        return types.stream().anyMatch(directory.view().tables()::hasOtherHost);
    }

    @Override
    public Map<ActorLocation, Set<String>> members() {
        return directory.view().tables().members();
    }

    @Override
    public boolean isReady() {
        return directory.view().isCurrent();
    }

    @Override
    public boolean isHosting(Set<String> types) {
        PlacementView now = directory.view();
        return now.isCurrent() && now.tables().localTypes().containsAll(types);
    }

    @Override
    public String status() {
        return isReady() ? "placement: connected" : "placement: disconnected";
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            connecting.dispose();
            returning.dispose();
            directory.replace(PlacementView.UNKNOWN);
            return listener.moved(hosted, false).doFinally(end -> transport.close());
        });
    }
}
