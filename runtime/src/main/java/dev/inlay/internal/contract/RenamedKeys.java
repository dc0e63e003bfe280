package dev.inlay.internal.contract;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Notices that the type or a key of an actor has a new name, under which its actors would start empty. Pure. */
final class RenamedKeys {

    private RenamedKeys() {}

    /**
     * Only the first deployment of a name counts, so a confirmation is needed only once.
     *
     * @param removed the types, and the keys as {@code Cart/total}, whose state is not needed
     * @return the problem with its cure; null for none
     */
    static @Nullable String find(ContractHistory history, List<ContractEntry> own, Set<String> removed) {
        List<ContractEntry> earlier = history.entries()
                .filter(entry -> entry.kind() == WorkKind.ACTOR_STATE)
                .toList();
        Set<String> earlierKeys = history.entries().map(ContractEntry::key).collect(Collectors.toSet());
        Set<String> ownKeys = own.stream().map(ContractEntry::key).collect(Collectors.toSet());
        for (ContractEntry added : own) {
            if (added.kind() != WorkKind.ACTOR_STATE || earlierKeys.contains(added.key())) {
                continue;
            }
            for (ContractEntry gone : earlier.reversed()) {
                boolean isSameType = typeOf(gone).equals(typeOf(added));
                boolean isRenamedType = !ownKeys.contains(actorKey(gone)) && !earlierKeys.contains(actorKey(added));
                if ((isSameType || isRenamedType)
                        && !ownKeys.contains(gone.key())
                        && Objects.equals(gone.value(), added.value())
                        && !removed.contains(gone.name())
                        && !removed.contains(typeOf(gone))) {
                    return problem(gone, added, isSameType);
                }
            }
        }
        return null;
    }

    private static String problem(ContractEntry gone, ContractEntry added, boolean isSameType) {
        String annotation = isSameType
                ? "@StateKey(\"" + gone.name().substring(typeOf(gone).length() + 1) + "\")"
                : "@Actor(\"" + typeOf(gone) + "\")";
        return "the state of actors is stored as '" + gone.name() + "', and this code has '" + added.name()
                + "' instead, which would start empty (cure: if it was renamed, keep " + annotation
                + "; if that state is not needed, start once with inlay.actors.removed="
                + (isSameType ? gone.name() : typeOf(gone)) + ")";
    }

    /** The name of an actor type has no slash. */
    private static String typeOf(ContractEntry state) {
        return state.name().replaceFirst("(?s)/.*", "");
    }

    private static String actorKey(ContractEntry state) {
        return ContractEntry.key(WorkKind.ACTOR, typeOf(state));
    }
}
