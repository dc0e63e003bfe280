package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import dev.inlay.internal.placement.TypeCollisions;
import dev.inlay.protocol.inlay.placement.v1.Draining;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * The connected hosts of a namespace. Passes their messages to {@link NamespacePlacement}, one after the other. When it
 * is closed, all streams end, and hosts that connect later are rejected. Thread-safe and non-blocking.
 */
final class ConnectedNamespace {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.placement.server");

    private static final long NEVER = Long.MAX_VALUE;

    private final String name;
    private final PlacementMetrics metrics;
    private final TimeSource time;
    private final long createdAt;
    private final SynchronizationContext sequence = new SynchronizationContext((thread, error) -> fail(error));
    private final OrderSender sender;
    private final NamespacePlacement placement;
    private final Disposable.Swap timer = Disposables.swap();
    private final TypeCollisions collisions = new TypeCollisions();
    private long checkedVersion;
    private long timeout = NEVER;
    private volatile @Nullable Status closed;

    ConnectedNamespace(
            String name, int replicationFactor, PlacementTimes times, PlacementMetrics metrics, TimeSource time) {
        this.name = name;
        this.metrics = metrics;
        this.time = time;
        this.createdAt = time.nanoTime();
        this.sender = new OrderSender(replicationFactor, times);
        this.placement = new NamespacePlacement(times, sender);
    }

    String name() {
        return name;
    }

    boolean isClosed() {
        return closed != null;
    }

    /** Adds a host that takes part in rounds of orders. */
    void join(long stream, PlacedHost host, StreamObserver<PlacementOrder> orders) {
        run(now -> {
            if (accept(orders)) {
                sender.add(stream, host, orders);
                placement.join(stream, host, now);
            }
        });
    }

    /** Adds a host that acknowledges versions for itself. */
    void joinVersioned(long stream, PlacedHost host, long renewal, StreamObserver<PlacementMessage> messages) {
        run(now -> {
            if (accept(messages)) {
                sender.addVersioned(stream, host, messages);
                sender.renew(stream, renewal, false);
                placement.joinVersioned(stream, host, now);
            }
        });
    }

    private boolean accept(StreamObserver<?> stream) {
        Status reason = closed;
        if (reason != null) {
            OrderSender.end(stream, reason);
        }
        return reason == null;
    }

    void receive(long stream, PlacedHost host, Operation operation, OptionalLong version) {
        run(now -> placement.receive(stream, host, operation, version, now));
    }

    void receiveStatus(long stream, PlacedHost host, long acknowledgedVersion, long renewal) {
        run(now -> {
            sender.renew(stream, renewal, placement.waitsForDraining(stream));
            placement.receiveStatus(stream, host, acknowledgedVersion, now);
        });
    }

    void receiveDraining(long stream, PlacedHost host, Draining report) {
        run(now -> {
            placement.receiveDraining(stream, report.getVersion(), now);
            sender.relay(host.name(), report, placement.waitingFor(stream, report.getVersion()));
        });
    }

    /**
     * Removes a host.
     *
     * @param status the status to end its call with; null if it has ended
     */
    void leave(long stream, @Nullable Status status) {
        run(now -> {
            sender.remove(stream, status);
            placement.leave(stream, now);
        });
    }

    /** The newest table. */
    Mono<PlacementHosts> table() {
        return Mono.create(result -> sequence.execute(() -> result.success(placement.table())));
    }

    /** Ends the streams of all hosts. */
    void close(Status reason) {
        sequence.execute(() -> {
            closed = reason;
            timer.dispose();
            sender.closeAll(reason);
            metrics.setHosts(name, 0, 0);
        });
    }

    private void run(LongConsumer action) {
        sequence.execute(() -> {
            long now = time.nanoTime() - createdAt;
            action.accept(now);
            if (closed == null) {
                startTimer(now);
                reportCollisions(placement.table());
                metrics.setHosts(name, placement.connectedHosts(), placement.hostsWithActors());
            }
        });
    }

    /** Inlay's runtimes report their own, but daprd does not. */
    private void reportCollisions(PlacementHosts table) {
        if (table.version() != checkedVersion) {
            checkedVersion = table.version();
            collisions
                    .newIn(table.hosts().stream().map(host -> Map.entry(host.appId(), host.actorTypes())))
                    .forEach(collision -> LOG.error("In namespace {}, {}", name, collision.describe()));
        }
    }

    private void startTimer(long now) {
        long next = placement.nextTimeout();
        if (next == timeout) {
            return;
        }
        timeout = next;
        timer.update(
                next == NEVER
                        ? Disposables.disposed()
                        : time.scheduler().schedule(this::proceed, Math.max(0, next - now), TimeUnit.NANOSECONDS));
    }

    private void proceed() {
        run(now -> {
            timeout = NEVER;
            placement.proceed(now);
        });
    }

    /** The state may be inconsistent after an error, so all hosts have to connect again. */
    private void fail(Throwable error) {
        LOG.error("Placement in namespace {} has failed; its hosts have to connect again", name, error);
        close(Status.INTERNAL.withDescription("placement in namespace " + name + " has failed"));
    }
}
