package dev.inlay;

import dev.inlay.component.ComponentRegistry;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.placement.Placement;
import dev.inlay.placement.Placements;
import dev.inlay.scheduler.JobScheduler;
import org.jspecify.annotations.Nullable;

/** An instance that is given the addresses of placement and scheduler. As in Dapr, either can be disabled; one of them can be local. */
record ControlPlaneTopology(@Nullable Placement placement, JobScheduler scheduler, PeerCredentials credentials)
        implements Topology {

    ControlPlaneTopology(InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        this(
                Placements.create(
                        builder.placement, builder.options.app(), connector, builder.placementTimeout, builder.time),
                RuntimeScheduler.create(builder, registry, connector),
                builder.credentials);
    }
}
