package dev.inlay.internal.network.placement;

import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.inlay.placement.v1.VersionedPlacementGrpc;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;

/**
 * Streams over gRPC. The connection to an address is kept, so that the next stream goes to another instance if the address stands
 * for several: only their leader accepts streams.
 */
public final class GrpcPlacementTransport implements PlacementTransport {

    private static final String SERVICE = "dapr-placement";

    private final ServiceConnector connector;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    public GrpcPlacementTransport(ServiceConnector connector) {
        this.connector = connector;
    }

    @Override
    public Flux<PlacementOrder> report(String address, Flux<Host> messages) {
        return open(address, PlacementGrpc.getReportDaprStatusMethod(), messages);
    }

    @Override
    public Flux<PlacementMessage> join(String address, Flux<HostStatus> messages) {
        return open(address, VersionedPlacementGrpc.getJoinMethod(), messages);
    }

    private <Q, A> Flux<A> open(String address, MethodDescriptor<Q, A> method, Flux<Q> messages) {
        return Flux.defer(() -> {
            ManagedChannel channel = channels.computeIfAbsent(address, name -> connector.connect(name, SERVICE));
            // The caller pauses between attempts. gRPC's own backoff grows to two minutes.
            channel.resetConnectBackoff();
            return ReactiveCalls.bidirectional(channel, method, messages);
        });
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
