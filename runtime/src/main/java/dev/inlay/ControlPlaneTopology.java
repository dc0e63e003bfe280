package dev.inlay;

import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.remote.RemoteJobScheduler;
import dev.inlay.job.remote.internal.SchedulerRules;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.peer.internal.RuleDirectory;
import dev.inlay.placement.Placement;
import dev.inlay.placement.Placements;
import dev.inlay.scheduler.JobScheduler;
import org.jspecify.annotations.Nullable;

/** An instance that is given the addresses of placement and scheduler. As in Dapr, either can be disabled; one of them can be local. */
record ControlPlaneTopology(
        @Nullable Placement placement, JobScheduler scheduler, PeerCredentials credentials, RuleDirectory rules)
        implements Topology {

    static Topology of(InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        Placement placement = Placements.create(
                builder.placement, builder.options.app(), connector, builder.placementTimeout, builder.time);
        JobScheduler scheduler =
                RuntimeScheduler.configured(builder, registry, connector, RuntimeScheduler.lease(builder, registry));
        return new ControlPlaneTopology(
                placement,
                RuntimeScheduler.withTakeover(scheduler, builder, registry),
                builder.credentials,
                scheduler instanceof RemoteJobScheduler remote ? relayedRules(builder, remote) : RuleDirectory.NONE);
    }

    private static RuleDirectory relayedRules(InlayRuntimes.Builder builder, RemoteJobScheduler scheduler) {
        SchedulerRules rules = new SchedulerRules(builder.options.app(), builder.time);
        scheduler.onChannels(rules::setSchedulers);
        return rules;
    }

    @Override
    public void shareRoutingRules(RuleDirectory.User subscriptions) {
        subscriptions.use(rules);
    }
}
