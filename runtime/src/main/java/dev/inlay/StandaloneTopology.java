package dev.inlay;

import dev.inlay.cluster.internal.SoleScheduler;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.placement.LocalPlacement;
import dev.inlay.placement.Placement;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import org.jspecify.annotations.Nullable;

/** The only instance of its application. It hosts all actors, triggers all jobs, and warns if it finds a second instance. */
record StandaloneTopology(Placement placement, JobScheduler scheduler, PeerCredentials credentials)
        implements Topology {

    StandaloneTopology(InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        this(
                new LocalPlacement(builder.options.app().appId()),
                scheduler(builder, registry, connector),
                builder.credentials);
    }

    private static JobScheduler scheduler(
            InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        JobScheduler local = RuntimeScheduler.withTakeover(
                RuntimeScheduler.configured(builder, registry, connector), builder, registry);
        return builder.probesForSecondInstance
                ? new SoleScheduler(
                        local, builder.options.app(), new ActorStore(registry, builder.defaultActorStore), builder.time)
                : local;
    }

    @Override
    public @Nullable String secondInstanceWarning() {
        return scheduler instanceof SoleScheduler sole ? sole.secondInstanceWarning() : null;
    }
}
