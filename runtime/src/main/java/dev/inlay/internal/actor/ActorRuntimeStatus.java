package dev.inlay.internal.actor;

import java.util.Map;

/**
 * The state of an instance's actor runtime.
 *
 * @param phase whether actors can be used
 * @param isHostReady whether this instance can host actors
 * @param placement who places actors, in words; empty during the initialization
 * @param activeActors the number of active actors by their type, for the types that this instance hosts
 */
public record ActorRuntimeStatus(
        Phase phase, boolean isHostReady, String placement, Map<String, Integer> activeActors) {

    /** Whether actors can be used. The names are those of Dapr's metadata API. */
    public enum Phase {
        INITIALIZING,
        DISABLED,
        RUNNING
    }
}
