package dev.inlay.controlplane.placement;

import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.inlay.placement.v1.VersionedPlacementGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/** Inlay's addition to Dapr's protocol, for hosts that acknowledge versions for themselves. Thread-safe. */
final class VersionedPlacementService extends VersionedPlacementGrpc.VersionedPlacementImplBase {

    private final ConnectedHosts hosts;

    VersionedPlacementService(ConnectedHosts hosts) {
        this.hosts = hosts;
    }

    @Override
    public StreamObserver<HostStatus> join(StreamObserver<PlacementMessage> messages) {
        return new HostStream<>(hosts, messages) {
            @Override
            PlacedHost host(HostStatus message) {
                return PlacementMessages.host(message);
            }

            @Override
            Status check(HostStatus message) {
                return message.getName().isEmpty()
                        ? Status.INVALID_ARGUMENT.withDescription(
                                "the name of the host is missing (expected: its address and internal port)")
                        : Status.OK;
            }

            @Override
            void join(ConnectedNamespace namespace, PlacedHost host, HostStatus message) {
                namespace.joinVersioned(id, host, message.getRenewal(), messages);
            }

            @Override
            void receive(ConnectedNamespace namespace, PlacedHost host, HostStatus message) {
                namespace.receiveStatus(id, host, message.getAcknowledgedVersion(), message.getRenewal());
                if (message.hasDraining()) {
                    namespace.receiveDraining(id, host, message.getDraining());
                }
            }
        };
    }
}
