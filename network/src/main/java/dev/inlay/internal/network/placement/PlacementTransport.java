package dev.inlay.internal.network.placement;

import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import reactor.core.publisher.Flux;

/**
 * Opens streams to placement services. They fail with gRPC's exceptions, or end, when the connection is lost; cancelling them closes
 * them. Thread-safe and non-blocking.
 */
public interface PlacementTransport {

    /**
     * Opens a stream of Dapr's protocol.
     *
     * @param address host and port
     * @param messages what to send
     */
    Flux<PlacementOrder> report(String address, Flux<Host> messages);

    /**
     * Opens a stream of Inlay's protocol. Fails with the status {@code UNIMPLEMENTED} if the service does not know it.
     *
     * @param address host and port
     * @param messages what to send
     */
    Flux<PlacementMessage> join(String address, Flux<HostStatus> messages);

    /** Closes all connections. */
    void close();
}
