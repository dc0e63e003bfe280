package dev.inlay.internal.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Actors that are safe to activate here: this host has owned them in every placement table since the last one that all members
 * acknowledged. Tables that this host has skipped do not matter, because no member activates an actor by a table that another member has
 * not acknowledged. Immutable.
 *
 * @param tables the last tables that all members acknowledged, and all that this host has applied since; empty if none were acknowledged
 * @param except the actors that other members were still running then, as type and id
 */
record ExclusiveOwnership(List<HostTables> tables, Set<Map.Entry<String, String>> except) {

    static final ExclusiveOwnership NONE = new ExclusiveOwnership(List.of(), Set.of());

    /** Each call of an actor checks all tables. */
    private static final int MAX_TABLES = 16;

    static ExclusiveOwnership settled(HostTables tables, Set<Map.Entry<String, String>> stillRunning) {
        return new ExclusiveOwnership(List.of(tables), stillRunning);
    }

    ExclusiveOwnership continuedIn(HostTables next) {
        if (tables.isEmpty() || tables.size() == MAX_TABLES) {
            return NONE;
        }
        List<HostTables> all = new ArrayList<>(tables);
        all.add(next);
        return new ExclusiveOwnership(all, except);
    }

    boolean covers(String type, String id) {
        return !tables.isEmpty()
                && !except.contains(Map.entry(type, id))
                && tables.stream().allMatch(each -> each.isLocal(type, id));
    }

    /** Whether it covers all actors that belong to this instance in these tables. */
    boolean coversAllOf(HostTables current) {
        return except.isEmpty() && tables.equals(List.of(current));
    }
}
