package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds a column for each node of a graph, so that callers are to the left of what they call. */
final class Columns {

    private final Map<Key, List<Key>> called = new HashMap<>();
    private final Set<Key> visited = new HashSet<>();
    private final Set<Key> path = new HashSet<>();
    private final Deque<Key> callersFirst = new ArrayDeque<>();

    /** An application or a component. They can have the same name. */
    record Key(String name, boolean isComponent) {

        static Key ofSource(Edge edge) {
            return edge.isDelivery() ? new Key(edge.to(), true) : new Key(edge.from(), false);
        }

        static Key ofTarget(Edge edge) {
            return edge.isDelivery() ? new Key(edge.from(), false) : new Key(edge.to(), edge.isToComponent());
        }
    }

    private Columns(Collection<Edge> edges) {
        edges.forEach(edge -> called.computeIfAbsent(Key.ofSource(edge), first -> new ArrayList<>())
                .add(Key.ofTarget(edge)));
    }

    /** The columns of all nodes, from 0. A call that closes a cycle does not count. */
    static Map<Key, Integer> of(Collection<String> apps, Collection<Edge> edges) {
        Columns graph = new Columns(edges);
        apps.forEach(app -> graph.visit(new Key(app, false)));
        edges.forEach(edge -> graph.visit(Key.ofSource(edge)));
        Map<Key, Integer> columns = new LinkedHashMap<>();
        for (Key caller : graph.callersFirst) {
            int column = columns.computeIfAbsent(caller, first -> 0);
            for (Key callee : graph.called.getOrDefault(caller, List.of())) {
                columns.merge(callee, column + 1, Math::max);
            }
        }
        return columns;
    }

    private void visit(Key node) {
        if (!visited.add(node)) {
            return;
        }
        path.add(node);
        List<Key> callees = called.computeIfAbsent(node, first -> new ArrayList<>());
        List.copyOf(callees).forEach(this::visit);
        callees.removeIf(path::contains);
        path.remove(node);
        callersFirst.addFirst(node);
    }
}
