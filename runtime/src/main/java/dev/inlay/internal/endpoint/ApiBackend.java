package dev.inlay.internal.endpoint;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.block.BlockClients;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.metadata.MetadataClient;

/**
 * What the HTTP and gRPC APIs call.
 *
 * @param clients the clients of the building blocks
 * @param network has the proxy for calls of other gRPC services
 * @param shutdown stops the runtime
 */
public record ApiBackend(
        AppIdentity app,
        ComponentLookup components,
        BlockClients clients,
        BlockClients network,
        MetadataClient metadata,
        Readiness readiness,
        Telemetry telemetry,
        Shutdown shutdown) {

    /** The client of a building block. */
    public <T> T client(Class<T> type) {
        return clients.client(type);
    }
}
