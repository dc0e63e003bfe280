package dev.inlay.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The actors that no other instance can be running: they belonged to this one in tables that all members had applied, and in all that it
 * has applied since. Tables that it has skipped do not matter, since nobody starts an actor by tables that another member has not
 * applied. Immutable.
 *
 * @param tables the first are those that all members had applied; empty if there were none
 * @param except what others were still running then, as type and id
 */
record Tenure(List<HostTables> tables, Set<Map.Entry<String, String>> except) {

    static final Tenure NONE = new Tenure(List.of(), Set.of());

    /** Each call of an actor looks into all of them. */
    private static final int MAX_TABLES = 16;

    static Tenure settled(HostTables tables, Set<Map.Entry<String, String>> stillRunning) {
        return new Tenure(List.of(tables), stillRunning);
    }

    Tenure continuedIn(HostTables next) {
        if (tables.isEmpty() || tables.size() == MAX_TABLES) {
            return NONE;
        }
        List<HostTables> all = new ArrayList<>(tables);
        all.add(next);
        return new Tenure(all, except);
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
