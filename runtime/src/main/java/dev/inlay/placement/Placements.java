package dev.inlay.placement;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.peer.ServiceAddresses;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates the placement of a runtime. */
@InternalApi
public final class Placements {

    private Placements() {}

    /**
     * Creates the placement without connecting to anything.
     *
     * @param service who places the actors
     * @param connector connects to the placement services of the control plane
     * @param roundTimeout as for {@link PlacementClient}
     * @return null if actors are disabled
     */
    public static @Nullable Placement create(
            ServiceAddresses service,
            AppIdentity app,
            ServiceConnector connector,
            Duration roundTimeout,
            TimeSource time) {
        return switch (service.mode()) {
            case NONE -> null;
            case LOCAL -> new LocalPlacement(app.appId());
            case REMOTE ->
                new PlacementClient(
                        app, service.addresses(), new GrpcPlacementTransport(connector), roundTimeout, time);
        };
    }

    /**
     * Creates the placement of a member of a cluster.
     *
     * @param pointsPerHost the places of each host on the ring, the same in all members; 0 for the default
     */
    public static MemberPlacement ofMembers(MemberPlacement.Member member, int pointsPerHost) {
        return new ListPlacement(member, pointsPerHost);
    }
}
