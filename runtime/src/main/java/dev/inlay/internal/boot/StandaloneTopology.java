package dev.inlay.internal.boot;

import dev.inlay.internal.cluster.InstanceSigns;
import dev.inlay.internal.cluster.LeasedPlacement;
import dev.inlay.internal.cluster.SoleInstance;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.job.scheduler.FormerCluster;
import dev.inlay.internal.placement.LocalPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.StoreLease;
import org.jspecify.annotations.Nullable;

/**
 * An instance without a cluster. It hosts all actors and triggers all jobs while it has the lease of its store.
 *
 * @param sole null if no other instance is expected, as in a test
 */
record StandaloneTopology(
        Placement placement,
        JobScheduler scheduler,
        @Nullable SoleInstance sole) implements Topology {

    /** @param former null unless the application leaves a cluster */
    static StandaloneTopology of(RuntimeBuilder builder, ComponentRegistry registry, @Nullable FormerCluster former) {
        StoreLease lease = RuntimeScheduler.lease(builder, registry);
        JobScheduler scheduler = RuntimeScheduler.local(builder, registry, lease);
        String appId = builder.options.app().appId();
        return new StandaloneTopology(
                lease == null ? new LocalPlacement(appId) : new LeasedPlacement(appId, lease),
                RuntimeScheduler.withTakeover(scheduler, builder, registry, former),
                lease == null ? null : new SoleInstance(builder.options.app(), lease, builder.time));
    }

    @Override
    public boolean deferNetwork() {
        return true;
    }

    @Override
    public @Nullable String secondInstanceWarning() {
        return sole == null ? null : sole.secondInstanceWarning();
    }

    @Override
    public InstanceSigns signs() {
        return sole == null
                ? new InstanceSigns(true, () -> {}, () -> false)
                : new InstanceSigns(true, sole::seenInOutbox, sole::isWaiting);
    }
}
