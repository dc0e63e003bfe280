package dev.inlay.internal.placement;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.placement.Placement.MoveListener;
import dev.inlay.peer.PeerAddress;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What sessions have in common.
 *
 * @param self the internal port of this instance
 * @param hosted returns the actor types that it hosts
 * @param directory receives what the service says
 * @param listener deactivates actors that have moved
 * @param collisions outlasts the session, so that a reconnection does not repeat their reports
 */
public record PlacementMember(
        AppIdentity app,
        PeerAddress self,
        Supplier<Set<String>> hosted,
        PlacementDirectory directory,
        MoveListener listener,
        TypeCollisions collisions) {

    private static final Logger LOG = LoggerFactory.getLogger(PlacementMember.class);

    /** Creates the tables as {@link HostTables#of} does, and logs the actor types that this application shares with others. */
    public HostTables tables(Map<String, Map<String, String>> appIds, long replicationFactor) {
        HostTables tables = HostTables.of(appIds, replicationFactor, self);
        collisions
                .newIn(tables.members().entrySet().stream()
                        .map(host -> Map.entry(host.getKey().appId(), host.getValue())))
                .stream()
                .filter(collision -> collision.appIds().contains(app.appId()))
                .forEach(collision -> LOG.error("In namespace {}, {}", app.namespaceOrDefault(), collision.describe()));
        return tables;
    }
}
