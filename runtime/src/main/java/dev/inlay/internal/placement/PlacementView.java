package dev.inlay.internal.placement;

import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What an instance knows about the locations of actors. Immutable.
 *
 * @param tables where actors belong
 * @param isHeld whether an actor, given by type and id, is still moving, so that nobody may call it
 * @param isSettled whether no actor is moving
 * @param isCurrent false if there is no connection to placement; then no actor has a location
 */
public record PlacementView(
        HostTables tables, BiPredicate<String, String> isHeld, boolean isSettled, boolean isCurrent) {

    public static final PlacementView UNKNOWN = new PlacementView(HostTables.EMPTY, (type, id) -> true, false, false);

    /** All actors are where they belong. */
    public static PlacementView settled(HostTables tables) {
        return new PlacementView(tables, (type, id) -> false, true, true);
    }

    /** The actors of some types are moving. */
    public static PlacementView moving(HostTables tables, Set<String> types) {
        return types.isEmpty()
                ? settled(tables)
                : new PlacementView(tables, (type, id) -> types.contains(type), false, true);
    }

    /** Whether a caller has to wait until it knows where the actor is. */
    boolean mustWait(String type, String id) {
        return !isCurrent || isHeld.test(type, id);
    }

    /** Where an actor is; null if that is not known, or if no host has its type. */
    @Nullable ActorLocation find(String type, String id) {
        return mustWait(type, id) ? null : tables.find(type, id);
    }

    /** Whether an actor belongs to this instance, even if it is still moving. */
    boolean belongsHere(String type, String id) {
        return isCurrent && tables.isLocal(type, id);
    }
}
