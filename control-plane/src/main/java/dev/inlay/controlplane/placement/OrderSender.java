package dev.inlay.controlplane.placement;

import dev.inlay.internal.support.Durations;
import dev.inlay.protocol.inlay.placement.v1.AssignedHost;
import dev.inlay.protocol.inlay.placement.v1.Draining;
import dev.inlay.protocol.inlay.placement.v1.DrainingHost;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the orders of a namespace on the streams of its hosts. Not thread-safe. */
final class OrderSender implements OrderSink {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.placement.server");

    private final int replicationFactor;
    private final PlacementTimes times;
    private final Map<Long, Receiver<PlacementOrder>> hosts = new HashMap<>();
    private final Map<Long, Receiver<PlacementMessage>> versionedHosts = new HashMap<>();

    /** All hosts get the same table, so it is converted once. */
    private @Nullable PlacementHosts lastUpdate;

    private PlacementOrder lastOrder = PlacementOrder.getDefaultInstance();
    private @Nullable PlacementHosts lastAssigned;
    private List<AssignedHost> lastHosts = List.of();

    private record Receiver<T>(PlacedHost host, StreamObserver<T> stream) {}

    OrderSender(int replicationFactor, PlacementTimes times) {
        this.replicationFactor = replicationFactor;
        this.times = times;
    }

    void add(long stream, PlacedHost host, StreamObserver<PlacementOrder> orders) {
        hosts.put(stream, new Receiver<>(host, orders));
    }

    void addVersioned(long stream, PlacedHost host, StreamObserver<PlacementMessage> messages) {
        versionedHosts.put(stream, new Receiver<>(host, messages));
    }

    /** @param status the status to end the call with; null if it has ended */
    void remove(long stream, @Nullable Status status) {
        Receiver<?> receiver = take(stream);
        if (receiver != null && status != null) {
            end(receiver.stream, status);
        }
    }

    /** Ends a call. */
    static void end(StreamObserver<?> stream, Status status) {
        if (status.isOk()) {
            stream.onCompleted();
        } else {
            stream.onError(status.asRuntimeException());
        }
    }

    private @Nullable Receiver<?> take(long stream) {
        Receiver<?> receiver = hosts.remove(stream);
        return receiver == null ? versionedHosts.remove(stream) : receiver;
    }

    /** Ends all calls. */
    void closeAll(Status reason) {
        hosts.values().forEach(receiver -> end(receiver.stream, reason));
        versionedHosts.values().forEach(receiver -> end(receiver.stream, reason));
        hosts.clear();
        versionedHosts.clear();
    }

    /** Extends the lease of a versioned host, from the time on when it sent the status with this number. */
    void renew(long stream, long renewal, boolean waitsForDraining) {
        sendVersioned(stream, PlacementMessages.lease(renewal, times.lease(), waitsForDraining));
    }

    /** Passes the report of a host on to others. */
    void relay(String host, Draining report, List<Long> streams) {
        PlacementMessage message = PlacementMessage.newBuilder()
                .setDrainingHost(DrainingHost.newBuilder().setName(host).setDraining(report))
                .build();
        streams.forEach(stream -> sendVersioned(stream, message));
    }

    @Override
    public void lock(long stream, long version) {
        send(stream, PlacementMessages.lock(version));
    }

    @Override
    public void update(long stream, PlacementHosts table) {
        if (table != lastUpdate) {
            lastUpdate = table;
            lastOrder = PlacementMessages.update(table, replicationFactor);
        }
        send(stream, lastOrder);
    }

    @Override
    public void unlock(long stream, long version) {
        send(stream, PlacementMessages.unlock(version));
    }

    @Override
    public void assign(long stream, PlacementHosts table, List<EarlierRing> earlier) {
        if (table != lastAssigned) {
            lastAssigned = table;
            lastHosts = PlacementMessages.assignedHosts(table.hosts());
        }
        sendVersioned(stream, PlacementMessages.assignment(table.version(), lastHosts, earlier, replicationFactor));
    }

    private void send(long stream, PlacementOrder order) {
        Receiver<PlacementOrder> receiver = hosts.get(stream);
        if (receiver != null) {
            LOG.debug("Sending {} {} to {}", order.getOperation(), order.getVersion(), receiver.host.name());
            receiver.stream.onNext(order);
        }
    }

    private void sendVersioned(long stream, PlacementMessage message) {
        Receiver<PlacementMessage> receiver = versionedHosts.get(stream);
        if (receiver != null) {
            receiver.stream.onNext(message);
        }
    }

    @Override
    public void close(long stream, long version, Duration exclusion) {
        Receiver<?> receiver = take(stream);
        if (receiver == null) {
            return;
        }
        String timeout = Durations.format(times.disseminateTimeout());
        LOG.warn(
                "Closing the stream of {} at {}: it has not followed version {} within {}{}",
                receiver.host.appId(),
                receiver.host.name(),
                version,
                timeout,
                exclusion.isZero() ? "" : ", repeatedly, so it is left out for " + Durations.format(exclusion));
        end(
                receiver.stream,
                Status.DEADLINE_EXCEEDED.withDescription(
                        "dissemination timeout after " + timeout + " for version " + version));
    }
}
