package dev.inlay.controlplane.placement;

import java.util.List;

/**
 * A runtime that is connected to placement, as it has described itself.
 *
 * @param name the address and internal port by which other runtimes reach it
 * @param port a port that some clients report in addition; else 0
 * @param actorTypes the types of the actors that it can run; empty if it only calls actors
 */
record PlacedHost(String name, long port, String appId, String namespace, int apiLevel, List<String> actorTypes) {

    PlacedHost {
        actorTypes = actorTypes.stream().sorted().distinct().toList();
    }

    boolean hasActors() {
        return !actorTypes.isEmpty();
    }
}
