package dev.inlay.internal.boot;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.job.scheduler.JobSchedulers;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.internal.placement.LocalPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An instance that is given the addresses of placement and scheduler. As in Dapr, either can be disabled; one of them can be local. */
record ControlPlaneTopology(@Nullable Placement placement, JobScheduler scheduler, RuleDirectory rules)
        implements Topology {

    private static final Logger LOG = LoggerFactory.getLogger(ControlPlaneTopology.class);

    static Topology of(RuntimeBuilder builder, ComponentRegistry registry, RuntimeNetwork network) {
        AppIdentity app = builder.options.app();
        Placement placement = switch (builder.placement.mode()) {
            case NONE -> null;
            case LOCAL -> new LocalPlacement(app.appId());
            case REMOTE -> network.placement(app, builder.placement, builder.placementTimeout, builder.time);
        };
        RuleDirectory rules = RuleDirectory.NONE;
        JobScheduler scheduler = switch (builder.scheduler.mode()) {
            case NONE -> {
                LOG.warn("No scheduler host addresses provided. Scheduler disabled");
                yield JobSchedulers.none();
            }
            case LOCAL -> RuntimeScheduler.local(builder, registry, RuntimeScheduler.lease(builder, registry));
            case REMOTE -> {
                RuntimeNetwork.RemoteScheduler remote =
                        network.scheduler(app, builder.scheduler, builder.readiness, builder.time);
                rules = remote.rules();
                yield remote.jobs();
            }
        };
        return new ControlPlaneTopology(placement, RuntimeScheduler.withTakeover(scheduler, builder, registry), rules);
    }

    @Override
    public void shareRoutingRules(RuleDirectory.User subscriptions) {
        subscriptions.use(rules);
    }
}
