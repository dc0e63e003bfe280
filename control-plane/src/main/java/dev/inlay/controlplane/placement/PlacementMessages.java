package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import dev.inlay.protocol.inlay.placement.v1.AssignedHost;
import dev.inlay.protocol.inlay.placement.v1.Assignment;
import dev.inlay.protocol.inlay.placement.v1.HeldActors;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.Lease;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.protocol.placement.v1.PlacementTable;
import dev.inlay.protocol.placement.v1.PlacementTables;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts between the types of placement and the messages of Dapr's protocol and of Inlay's addition to it. */
final class PlacementMessages {

    /** The level of Dapr's actor API that versioned hosts have. Dapr has not changed it since version 1.14. */
    private static final int API_LEVEL = 20;

    private PlacementMessages() {}

    static PlacedHost host(Host message) {
        return new PlacedHost(
                message.getName(),
                message.getPort(),
                message.getId(),
                message.getNamespace(),
                message.getApiLevel(),
                message.getEntitiesList());
    }

    static PlacedHost host(HostStatus message) {
        return new PlacedHost(
                message.getName(),
                0,
                message.getAppId(),
                message.getNamespace(),
                API_LEVEL,
                message.getActorTypesList());
    }

    static Operation operation(Host message) {
        return switch (message.getOperation()) {
            case REPORT -> Operation.REPORT;
            case LOCK -> Operation.LOCK;
            case UPDATE -> Operation.UPDATE;
            case UNLOCK -> Operation.UNLOCK;
            case UNKNOWN, UNRECOGNIZED -> Operation.UNKNOWN;
        };
    }

    static PlacementOrder lock(long version) {
        return order("lock", version).build();
    }

    static PlacementOrder unlock(long version) {
        return order("unlock", version).build();
    }

    static PlacementOrder update(PlacementHosts table, int replicationFactor) {
        Map<String, PlacementTable.Builder> entries = new HashMap<>();
        for (PlacedHost host : table.hosts()) {
            Host message = message(host);
            for (String type : host.actorTypes()) {
                entries.computeIfAbsent(type, first -> PlacementTable.newBuilder())
                        .putLoadMap(host.name(), message);
            }
        }
        PlacementTables.Builder tables = PlacementTables.newBuilder()
                .setVersion(Long.toUnsignedString(table.version()))
                .setReplicationFactor(replicationFactor);
        entries.forEach((type, entry) -> tables.putEntries(type, entry.build()));
        return order("update", table.version()).setTables(tables).build();
    }

    private static PlacementOrder.Builder order(String operation, long version) {
        return PlacementOrder.newBuilder().setOperation(operation).setVersion(version);
    }

    private static Host message(PlacedHost host) {
        return Host.newBuilder()
                .setName(host.name())
                .setPort(host.port())
                .setId(host.appId())
                .setNamespace(host.namespace())
                .setApiLevel(host.apiLevel())
                .addAllEntities(host.actorTypes())
                .setOperation(HostOperation.REPORT)
                .build();
    }

    static List<AssignedHost> assignedHosts(Collection<PlacedHost> hosts) {
        return hosts.stream()
                .map(host -> AssignedHost.newBuilder()
                        .setName(host.name())
                        .setAppId(host.appId())
                        .addAllActorTypes(host.actorTypes())
                        .build())
                .toList();
    }

    static PlacementMessage assignment(
            long version, List<AssignedHost> hosts, List<EarlierRing> earlier, int replicationFactor) {
        Assignment.Builder assignment = Assignment.newBuilder()
                .setVersion(version)
                .setReplicationFactor(replicationFactor)
                .addAllHosts(hosts);
        for (EarlierRing ring : earlier) {
            assignment.addHeldActors(HeldActors.newBuilder()
                    .setActorType(ring.actorType())
                    .addAllHosts(ring.hosts())
                    .addAllHolders(ring.holders()));
        }
        return PlacementMessage.newBuilder().setAssignment(assignment).build();
    }

    static PlacementMessage lease(long renewal, Duration duration, boolean waitsForDraining) {
        return PlacementMessage.newBuilder()
                .setLease(Lease.newBuilder()
                        .setRenewal(renewal)
                        .setDurationMillis(duration.toMillis())
                        .setWaitsForDraining(waitsForDraining))
                .build();
    }
}
