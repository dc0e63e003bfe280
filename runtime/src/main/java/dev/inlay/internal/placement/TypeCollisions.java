package dev.inlay.internal.placement;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the actor types that several applications host under a placement service, and reports each collision once. Unlike a cluster, the
 * service cannot keep them apart: daprd spreads a type over all its hosts, and the scheduler stores reminders without an app id. Thread-safe.
 */
public final class TypeCollisions {

    private Set<Collision> reported = Set.of();

    /** An actor type with the sorted app ids of its hosts. */
    public record Collision(String actorType, List<String> appIds) {

        /** The effect and the cure, for a log. */
        public String describe() {
            return "the actor type '" + actorType + "' is hosted by several applications: " + String.join(", ", appIds)
                    + ". Placement spreads its actors over all of them, so calls and reminders of one application run in another,"
                    + " with that one's state (cure: give the types different names, or the applications different namespaces)";
        }
    }

    /**
     * The collisions in a placement table that the previous one did not have.
     *
     * @param hosts the app id and the actor types of each host
     */
    public synchronized List<Collision> newIn(Stream<Map.Entry<String, Collection<String>>> hosts) {
        Map<String, Set<String>> appIds = new TreeMap<>();
        hosts.forEach(host -> host.getValue()
                .forEach(type ->
                        appIds.computeIfAbsent(type, first -> new TreeSet<>()).add(host.getKey())));
        List<Collision> all = appIds.entrySet().stream()
                .filter(type -> type.getValue().size() > 1)
                .map(type -> new Collision(type.getKey(), List.copyOf(type.getValue())))
                .toList();
        Set<Collision> previous = reported;
        reported = Set.copyOf(all);
        return all.stream().filter(collision -> !previous.contains(collision)).toList();
    }
}
