package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.page.Columns.Key;
import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a row for each node of a graph, so that few lines cross. A line that passes a column gets a place there, too, and
 * does not run across nodes.
 */
final class GraphRows {

    static final int NODE_HEIGHT = 48;

    private static final int NODE_SPACE = 76;
    private static final int LINE_SPACE = 30;
    private static final int SWEEPS = 6;

    private final List<List<Place>> columns = new ArrayList<>();
    private final Map<Key, Place> nodes = new HashMap<>();

    /** The places of each line from left to right: both nodes, and the columns between them. */
    private final Map<Edge, List<Place>> routes = new HashMap<>();

    /** The height of all rows. */
    final int height;

    /** A node, or the place where a line passes a column. */
    static final class Place {

        /** Null for a line. */
        final @Nullable Key node;

        final int column;

        /** The middle. */
        int y;

        private final List<Place> before = new ArrayList<>();
        private final List<Place> after = new ArrayList<>();

        /** The distance from the middle of the column, in places. */
        private double rank;

        private double wish;

        private Place(@Nullable Key node, int column) {
            this.node = node;
            this.column = column;
        }

        private int space() {
            return node == null ? LINE_SPACE : NODE_SPACE;
        }
    }

    /** @param columnOf the column of each node */
    GraphRows(Map<Key, Integer> columnOf, List<Edge> edges) {
        columnOf.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<Key, Integer> entry) ->
                                entry.getKey().isComponent())
                        .thenComparing(entry -> entry.getKey().name()))
                .forEach(entry -> nodes.put(entry.getKey(), add(entry.getKey(), entry.getValue())));
        edges.forEach(this::addRoute);
        columns.forEach(GraphRows::rank);
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            columns.forEach(column -> sort(column, place -> place.before));
            for (int i = columns.size() - 1; i >= 0; i--) {
                sort(columns.get(i), place -> place.after);
            }
        }
        height = columns.stream().mapToInt(GraphRows::height).max().orElse(0);
        columns.forEach(this::arrange);
    }

    private Place add(@Nullable Key node, int column) {
        while (columns.size() <= column) {
            columns.add(new ArrayList<>());
        }
        Place place = new Place(node, column);
        columns.get(column).add(place);
        return place;
    }

    private void addRoute(Edge edge) {
        Place from = of(Key.ofSource(edge));
        Place to = of(Key.ofTarget(edge));
        List<Place> route = new ArrayList<>(List.of(from));
        for (int column = from.column + 1; column < to.column; column++) {
            route.add(add(null, column));
        }
        route.add(to);
        for (int i = 1; i < route.size() && from.column < to.column; i++) {
            route.get(i - 1).after.add(route.get(i));
            route.get(i).before.add(route.get(i - 1));
        }
        routes.put(edge, route);
    }

    private static void rank(List<Place> column) {
        for (int i = 0; i < column.size(); i++) {
            column.get(i).rank = i - (column.size() - 1) / 2.0;
        }
    }

    /** Moves each place towards the middle of its neighbours on one side. */
    private static void sort(List<Place> column, Function<Place, List<Place>> neighbours) {
        for (Place place : column) {
            place.wish = neighbours.apply(place).stream()
                    .mapToDouble(other -> other.rank)
                    .average()
                    .orElse(place.rank);
        }
        column.sort(Comparator.comparingDouble(place -> place.wish));
        rank(column);
    }

    private static int height(List<Place> column) {
        return column.stream().mapToInt(Place::space).sum();
    }

    private void arrange(List<Place> column) {
        int y = (height - height(column)) / 2;
        for (Place place : column) {
            place.y = y + place.space() / 2;
            y += place.space();
        }
    }

    Place of(Key node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    List<Place> route(Edge edge) {
        return Objects.requireNonNull(routes.get(edge));
    }
}
