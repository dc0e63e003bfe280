package dev.inlay.controlplane.placement;

import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.OptionalLong;

/** Dapr's protocol, for hosts that take part in rounds of orders. Thread-safe. */
final class PlacementService extends PlacementGrpc.PlacementImplBase {

    private final ConnectedHosts hosts;

    PlacementService(ConnectedHosts hosts) {
        this.hosts = hosts;
    }

    @Override
    public StreamObserver<Host> reportDaprStatus(StreamObserver<PlacementOrder> orders) {
        return new HostStream<>(hosts, orders) {
            @Override
            PlacedHost host(Host message) {
                return PlacementMessages.host(message);
            }

            @Override
            Status check(Host message) {
                return message.getOperation() == HostOperation.UNKNOWN && message.hasVersion()
                        ? Status.INVALID_ARGUMENT.withDescription(
                                "both operation and version must be set or both must be unset")
                        : Status.OK;
            }

            @Override
            void join(ConnectedNamespace namespace, PlacedHost host, Host message) {
                namespace.join(id, host, orders);
            }

            @Override
            void receive(ConnectedNamespace namespace, PlacedHost host, Host message) {
                namespace.receive(
                        id,
                        host,
                        PlacementMessages.operation(message),
                        message.hasVersion() ? OptionalLong.of(message.getVersion()) : OptionalLong.empty());
            }
        };
    }
}
