package dev.inlay;

import dev.inlay.cluster.ClusterSettings;
import dev.inlay.cluster.ClusterStatus;
import dev.inlay.cluster.internal.Guest;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.PeerTransport;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.placement.Placement;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.time.TimeSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** An instance that runs alone in the database of a cluster, but is a {@link Guest} while its application still has members there. */
final class FormerMemberTopology implements Topology {

    private final Guest guest;
    private final StandaloneTopology alone;
    private final Placement placement;
    private final JobScheduler scheduler;

    FormerMemberTopology(
            InlayRuntimes.Builder builder,
            ClusterSettings settings,
            ComponentRegistry registry,
            String trustDomain,
            ServiceConnector connector) {
        this.guest = new Guest(
                settings,
                builder.options.app(),
                trustDomain,
                ClusterTopology.store(settings, registry),
                builder.options.gracePeriod(),
                builder.time);
        this.alone = new StandaloneTopology(builder, registry, connector, guest.asSource());
        this.placement = guest.placement(alone.placement());
        this.scheduler = guest.scheduler(alone.scheduler());
    }

    @Override
    public Placement placement() {
        return placement;
    }

    @Override
    public JobScheduler scheduler() {
        return scheduler;
    }

    @Override
    public PeerCredentials credentials() {
        return alone.credentials();
    }

    @Override
    public PeerTransport actorTransport(PeerTransport common, Function<PeerCredentials, PeerTransport> factory) {
        PeerTransport transport = factory.apply(guest.cluster().credentials());
        guest.cluster().use(transport);
        return transport;
    }

    @Override
    public TimeSource sharedTime(TimeSource local) {
        return guest.time();
    }

    @Override
    public Mono<Void> join() {
        return guest.decide();
    }

    @Override
    public Mono<Void> leave() {
        return guest.leave();
    }

    @Override
    public @Nullable ClusterStatus clusterStatus() {
        return guest.isVisiting() ? guest.cluster().status() : null;
    }

    @Override
    public @Nullable String secondInstanceWarning() {
        return alone.secondInstanceWarning();
    }
}
