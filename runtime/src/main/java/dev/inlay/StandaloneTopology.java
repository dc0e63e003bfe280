package dev.inlay;

import dev.inlay.cluster.internal.InstanceSigns;
import dev.inlay.cluster.internal.SoleInstance;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.internal.move.ApplicationScheduler;
import dev.inlay.job.internal.move.FormerCluster;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.placement.LocalPlacement;
import dev.inlay.placement.Placement;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import org.jspecify.annotations.Nullable;

/** The only instance of its application. It hosts all actors, triggers all jobs, and warns if it finds a second instance. */
record StandaloneTopology(Placement placement, JobScheduler scheduler, PeerCredentials credentials, SoleInstance sole)
        implements Topology {

    /** @param former null unless the application leaves a cluster */
    StandaloneTopology(
            InlayRuntimes.Builder builder,
            ComponentRegistry registry,
            ServiceConnector connector,
            @Nullable FormerCluster former) {
        this(
                new LocalPlacement(builder.options.app().appId()),
                RuntimeScheduler.withTakeover(
                        RuntimeScheduler.configured(builder, registry, connector), builder, registry, former),
                builder.credentials,
                new SoleInstance(
                        builder.options.app(), new ActorStore(registry, builder.defaultActorStore), builder.time));
        if (builder.probesForSecondInstance && scheduler instanceof ApplicationScheduler local) {
            local.onUse(sole::inUse, sole);
        }
    }

    @Override
    public boolean deferNetwork() {
        return true;
    }

    @Override
    public @Nullable String secondInstanceWarning() {
        return sole.secondInstanceWarning();
    }

    @Override
    public InstanceSigns signs() {
        return new InstanceSigns(true, sole::seenInOutbox);
    }
}
