package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.page.Columns.Key;
import dev.inlay.dashboard.internal.page.GraphRows.Place;
import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A picture of who calls whom. Callers are to the left of what they call, as far as there is no cycle. Lengths are in
 * pixels.
 *
 * @param hidden the number of applications that are left out, because nobody could read the picture with them
 */
record Graph(int width, int height, List<Node> nodes, List<Line> lines, int hidden) {

    private static final int MAX_NODES = 20;
    private static final int NODE_WIDTH = 168;
    private static final int COLUMN = 320;
    private static final int MARGIN = 6;
    private static final int LABEL_HEIGHT = 16;

    /** How far a line that goes back runs below its nodes. */
    private static final int BELOW = 26;

    /** An application or a component. */
    record Node(String name, boolean isComponent, String note, int x, int y) {}

    /**
     * An edge.
     *
     * @param path for the attribute {@code d} of an SVG path
     * @param x the middle of the label
     */
    record Line(Edge edge, String path, int x, int y) {}

    /**
     * Arranges the nodes.
     *
     * @param notes the applications, each with the second line of its node
     */
    static Graph of(Map<String, String> notes, List<Edge> edges) {
        Map<Key, Integer> all = Columns.of(notes.keySet(), edges);
        if (all.size() <= MAX_NODES) {
            return of(notes, edges, all, 0);
        }
        List<Edge> foremost = foremost(edges);
        Map<Key, Integer> shown = Columns.of(Set.of(), foremost);
        long apps = shown.keySet().stream()
                .filter(key -> !key.isComponent() && notes.containsKey(key.name()))
                .count();
        return of(notes, foremost, shown, notes.size() - (int) apps);
    }

    /** The calls that fail and the most frequent ones, between a limited number of nodes. */
    private static List<Edge> foremost(Collection<Edge> edges) {
        Set<Key> nodes = new HashSet<>();
        List<Edge> foremost = new ArrayList<>();
        edges.stream()
                .sorted(Comparator.comparing((Edge edge) -> edge.failures() == 0)
                        // So that small changes do not make another picture.
                        .thenComparing(edge -> -Math.getExponent(edge.perSecond())))
                .forEach(edge -> {
                    Set<Key> both = new HashSet<>(Set.of(Key.ofSource(edge)));
                    both.add(Key.ofTarget(edge));
                    both.removeAll(nodes);
                    if (nodes.size() + both.size() <= MAX_NODES) {
                        nodes.addAll(both);
                        foremost.add(edge);
                    }
                });
        return foremost;
    }

    private static Graph of(Map<String, String> notes, List<Edge> edges, Map<Key, Integer> columns, int hidden) {
        GraphRows rows = new GraphRows(columns, edges);
        List<Node> nodes = new ArrayList<>();
        columns.forEach((key, column) -> nodes.add(new Node(
                key.name(),
                key.isComponent(),
                key.isComponent() ? componentNote(key, edges) : notes.getOrDefault(key.name(), "not running here"),
                x(column),
                rows.of(key).y - GraphRows.NODE_HEIGHT / 2)));
        List<Line> lines = new ArrayList<>();
        edges.forEach(edge -> lines.add(line(edge, rows.route(edge))));
        boolean goesBack = edges.stream().anyMatch(edge -> isBack(rows.route(edge)));
        return new Graph(
                columns.values().stream().mapToInt(Graph::x).max().orElse(0) + NODE_WIDTH + MARGIN,
                rows.height + (goesBack ? BELOW : 0),
                nodes,
                withoutOverlap(lines),
                hidden);
    }

    private static String componentNote(Key component, List<Edge> edges) {
        return edges.stream().anyMatch(edge -> Key.ofSource(edge).equals(component)) ? "input binding" : "component";
    }

    private static int x(int column) {
        return MARGIN + column * COLUMN;
    }

    private static boolean isBack(List<Place> route) {
        return route.get(0).column >= route.get(route.size() - 1).column;
    }

    private static Line line(Edge edge, List<Place> route) {
        Place from = route.get(0);
        if (isBack(route)) {
            return lineBack(edge, from, route.get(route.size() - 1));
        }
        StringBuilder path = new StringBuilder();
        for (int i = 1; i < route.size(); i++) {
            Place one = route.get(i - 1);
            Place next = route.get(i);
            int start = x(one.column) + NODE_WIDTH;
            int middle = (start + x(next.column)) / 2;
            path.append(i == 1 ? "M" : "H").append(start).append(i == 1 ? " " + one.y : "");
            path.append(curve(middle, one.y, middle, next.y, x(next.column), next.y));
        }
        int x = x(from.column) + (NODE_WIDTH + COLUMN) / 2;
        return new Line(edge, path.toString(), x, (from.y + route.get(1).y) / 2 - 8);
    }

    /** A line that closes a cycle runs below the nodes. */
    private static Line lineBack(Edge edge, Place from, Place to) {
        int start = x(from.column) + NODE_WIDTH / 2 + 12;
        int end = x(to.column) + NODE_WIDTH / 2 - 12;
        int half = GraphRows.NODE_HEIGHT / 2;
        int below = Math.max(from.y, to.y) + half + BELOW;
        String path = "M" + start + " " + (from.y + half) + curve(start, below, end, below, end, to.y + half);
        return new Line(edge, path, (start + end) / 2, below);
    }

    /** @param points x and y in turns: the two points that bend the curve, and the end */
    private static String curve(Object... points) {
        return String.format(Locale.ROOT, "C%d %d %d %d %d %d", points);
    }

    /** Moves labels down that would be on top of others. */
    private static List<Line> withoutOverlap(List<Line> lines) {
        Map<Integer, Integer> free = new HashMap<>();
        Map<Edge, Line> moved = new LinkedHashMap<>();
        lines.stream().sorted(Comparator.comparing(Line::y)).forEach(line -> {
            int y = Math.max(line.y(), free.getOrDefault(line.x(), 0));
            free.put(line.x(), y + LABEL_HEIGHT);
            moved.put(line.edge(), new Line(line.edge(), line.path(), line.x(), y));
        });
        return List.copyOf(moved.values());
    }
}
