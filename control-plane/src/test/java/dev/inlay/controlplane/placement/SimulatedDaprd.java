package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import java.util.List;
import java.util.OptionalLong;

/** A host that takes part in rounds, as daprd 1.18 does. */
final class SimulatedDaprd extends SimulatedHost {

    private long lockedVersion;
    private long next;

    SimulatedDaprd(String name, List<String> actorTypes, PlacementSimulation simulation) {
        super(name, actorTypes, simulation);
    }

    @Override
    void connect(long newStream) {
        super.connect(newStream);
        lockedVersion = -1;
        next = 0;
        PlacedHost host = describe();
        simulation.send(this, (placement, now) -> placement.join(newStream, host, now));
    }

    @Override
    void reportActorTypes() {
        answer(Operation.REPORT, OptionalLong.empty());
    }

    private void answer(Operation operation, OptionalLong answered) {
        long connection = stream;
        PlacedHost host = describe();
        simulation.send(this, (placement, now) -> placement.receive(connection, host, operation, answered, now));
    }

    void lock(long ordered) {
        if (ordered < lockedVersion) {
            throw new AssertionError(name + " got lock " + ordered + " after " + lockedVersion);
        }
        lockedVersion = ordered;
        simulation.work(this, () -> answer(Operation.LOCK, OptionalLong.of(ordered)));
    }

    /** Stops the actors that it has lost. Those that it has gained start with the next order. */
    void update(PlacementHosts table) {
        simulation.work(this, () -> {
            next = ownedBy(table);
            running &= next;
            answer(Operation.UPDATE, OptionalLong.of(table.version()));
        });
    }

    void unlock(long ordered) {
        simulation.work(this, () -> {
            running = next;
            version = ordered;
            answer(Operation.UNLOCK, OptionalLong.of(ordered));
        });
    }
}
