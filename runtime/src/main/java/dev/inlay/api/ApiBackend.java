package dev.inlay.api;

import dev.inlay.annotation.InternalApi;
import dev.inlay.block.BlockClients;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentLookup;
import dev.inlay.health.Readiness;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.telemetry.Telemetry;

/**
 * What the HTTP and gRPC APIs call.
 *
 * @param clients the clients of the building blocks
 * @param network has the proxy for calls of other gRPC services
 * @param shutdown stops the runtime
 */
@InternalApi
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
