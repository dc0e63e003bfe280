package dev.inlay.internal.placement;

import dev.inlay.protocol.inlay.placement.v1.HeldActors;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The actors that other instances may still run by earlier tables. Immutable.
 *
 * @param rules one for each such table and actor type
 */
public record HeldActorRules(List<Rule> rules) {

    /**
     * Holds the actors of a type that belong to one of the holders if the ring consists of the hosts of an earlier table.
     *
     * @param ring the ring of these hosts
     */
    record Rule(String actorType, HashRing ring, Set<String> holders) {}

    public static HeldActorRules of(List<HeldActors> messages, int pointsPerHost) {
        return new HeldActorRules(messages.stream()
                .map(message -> new Rule(
                        message.getActorType(),
                        new HashRing(message.getHostsList(), pointsPerHost),
                        Set.copyOf(message.getHoldersList())))
                .toList());
    }

    /** @param draining the only actors, as type and id, that some of the holders still run, by the names of these */
    public boolean hold(String type, String id, Map<String, Set<Map.Entry<String, String>>> draining) {
        for (Rule rule : rules) {
            if (rule.actorType().equals(type)) {
                String owner = rule.ring().owner(id);
                Set<Map.Entry<String, String>> only = draining.get(owner);
                if (rule.holders().contains(owner) && (only == null || only.contains(Map.entry(type, id)))) {
                    return true;
                }
            }
        }
        return false;
    }
}
