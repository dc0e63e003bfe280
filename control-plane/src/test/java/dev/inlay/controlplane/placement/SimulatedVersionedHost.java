package dev.inlay.controlplane.placement;

import java.util.List;

/** A host that acknowledges versions for itself, as docs/kubernetes/placement-protocol.md describes it. */
final class SimulatedVersionedHost extends SimulatedHost {

    /** Whether it leaves the actors alone that others may still run. The checker must notice if it does not. */
    private final boolean respectsOthers;

    private long newest;
    private long allowed;

    SimulatedVersionedHost(
            String name, List<String> actorTypes, PlacementSimulation simulation, boolean respectsOthers) {
        super(name, actorTypes, simulation);
        this.respectsOthers = respectsOthers;
    }

    @Override
    void connect(long newStream) {
        super.connect(newStream);
        newest = -1;
        allowed = 0;
        PlacedHost host = describe();
        simulation.send(this, (placement, now) -> placement.joinVersioned(newStream, host, now));
    }

    @Override
    void reportActorTypes() {
        long connection = stream;
        long acknowledged = version;
        PlacedHost host = describe();
        simulation.send(this, (placement, now) -> placement.receiveStatus(connection, host, acknowledged, now));
    }

    /** Starts the actors that it has gained, stops those that it has lost, and then acknowledges the table. */
    void assign(PlacementHosts table, List<EarlierRing> earlier) {
        if (table.version() < newest) {
            throw new AssertionError(name + " got version " + table.version() + " after " + newest);
        }
        newest = table.version();
        allowed = allowed(table, earlier);
        running |= allowed;
        if (newest > version) {
            simulation.work(this, () -> follow(table.version()));
        }
    }

    private void follow(long completed) {
        if (completed == newest) {
            running = allowed;
            version = newest;
            reportActorTypes();
        }
    }

    private long allowed(PlacementHosts table, List<EarlierRing> earlier) {
        long own = ownedBy(table);
        if (respectsOthers) {
            for (EarlierRing ring : earlier) {
                for (String holder : ring.holders()) {
                    own &= ~simulation.actors.ownedBy(holder, ring.actorType(), ring.hosts());
                }
            }
        }
        return own;
    }
}
