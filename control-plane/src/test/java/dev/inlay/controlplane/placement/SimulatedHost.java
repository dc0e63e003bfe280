package dev.inlay.controlplane.placement;

import java.util.List;

/** A runtime in the simulation: its connection to placement, and which actors it may run. */
abstract class SimulatedHost {

    final String name;
    final PlacementSimulation simulation;
    List<String> actorTypes;

    /** The number of the connection; each new one has another number. */
    long stream;

    boolean isConnected;

    /** No message of this connection arrives any more, in either direction. */
    boolean isCutOff;

    /** Placement has closed the connection, and it has not noticed yet. */
    boolean isClosed;

    /** The actors that it may run. */
    long running;

    /** All actors of the types that it has had on this connection. */
    private long known;

    /** The version of the last table that it follows completely. */
    long version;

    /** How long its work takes, in milliseconds. */
    int slowness = 5;

    /** When the last message on the connection arrives, by direction: messages keep their order. */
    long lastArrivalHere;

    long lastArrivalThere;

    /** It does one thing after the other. */
    long lastWorkEnd;

    SimulatedHost(String name, List<String> actorTypes, PlacementSimulation simulation) {
        this.name = name;
        this.actorTypes = actorTypes;
        this.simulation = simulation;
    }

    final PlacedHost describe() {
        return new PlacedHost(name, 0, name, "lab", 20, actorTypes);
    }

    /** Connects to placement, for the first time or again. It runs no actors then. */
    void connect(long newStream) {
        stream = newStream;
        isConnected = true;
        isCutOff = false;
        isClosed = false;
        running = 0;
        known = 0;
        version = 0;
        lastArrivalHere = 0;
        lastArrivalThere = 0;
    }

    /** Stops all actors and forgets the connection. */
    final void stop() {
        isConnected = false;
        isClosed = false;
        running = 0;
    }

    /** The actors that a table gives to it. */
    final long ownedBy(PlacementHosts table) {
        known |= SampleActors.of(actorTypes);
        return known
                & table.actorTypes().stream()
                        .mapToLong(type -> simulation.actors.ownedBy(name, type, table.hosts(type)))
                        .reduce(0, (some, more) -> some | more);
    }

    abstract void reportActorTypes();
}
