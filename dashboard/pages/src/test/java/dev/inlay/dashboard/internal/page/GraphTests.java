package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.page.Columns.Key;
import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GraphTests {

    private static Edge call(String from, String to) {
        return new Edge(from, to, false, 1, 60, 0, 4.0);
    }

    @Test
    void callersAreLeftOfWhatTheyCall() {
        List<Edge> edges = List.of(
                call("client", "orders"),
                new Edge("orders", "store", true, 1, 60, 0, null),
                call("client", "prices"),
                call("prices", "orders"));

        assertThat(Columns.of(List.of("orders", "client", "prices", "idle"), edges))
                .containsOnly(
                        Map.entry(new Key("client", false), 0),
                        Map.entry(new Key("idle", false), 0),
                        Map.entry(new Key("prices", false), 1),
                        Map.entry(new Key("orders", false), 2),
                        Map.entry(new Key("store", true), 3));
    }

    @Test
    void applicationsMayCallEachOtherAndThemselves() {
        Graph graph = Graph.of(
                Map.of("a", "", "b", ""), List.of(call("a", "b"), call("b", "a"), call("a", "a"), call("b", "gone")));

        assertThat(graph.nodes()).extracting(Graph.Node::name).containsExactlyInAnyOrder("a", "b", "gone");
        assertThat(graph.lines()).hasSize(4);
    }

    @Test
    void aLineDoesNotRunAcrossTheNodesBetweenItsEnds() {
        Edge passing = call("client", "prices");
        List<Edge> edges = List.of(call("client", "orders"), call("orders", "prices"), passing);

        GraphRows rows = new GraphRows(Columns.of(List.of(), edges), edges);

        assertThat(rows.route(passing)).hasSize(3);
        int distance = Math.abs(rows.route(passing).get(1).y - rows.of(new Key("orders", false)).y);
        assertThat(distance).isGreaterThan(GraphRows.NODE_HEIGHT / 2);
    }

    @Test
    void ofManyApplicationsOnlyThoseWithFailuresAndTheBusiestAreShown() {
        Map<String, String> notes = new HashMap<>();
        List<Edge> edges = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            notes.put("app" + i, "");
            edges.add(new Edge("app" + i, "app" + (i + 1) % 200, false, i, 60L * i, i == 7 ? 1 : 0, null));
        }

        Graph graph = Graph.of(notes, edges);

        assertThat(graph.nodes())
                .hasSize(20)
                .extracting(Graph.Node::name)
                .contains("app7", "app8", "app128")
                .doesNotContain("app20");
        assertThat(graph.hidden()).isEqualTo(180);
    }

    @Test
    void anInputBindingIsLeftOfItsApplication() {
        Edge delivery = new Edge("orders", "timer", true, 1, 60, 0, null, true, Map.of());

        assertThat(Graph.of(Map.of("orders", "1 instance"), List.of(delivery)).nodes())
                .extracting(node -> node.name() + ", " + node.note() + ", " + node.x())
                .containsExactlyInAnyOrder("timer, input binding, 6", "orders, 1 instance, 326");
    }

    @Test
    void manyApplicationsThatAllCallTheNextOnesAreArrangedAtOnce() {
        List<Edge> edges = new ArrayList<>();
        for (int from = 0; from < 200; from++) {
            for (int to = from + 1; to < 200; to++) {
                edges.add(call("app" + from, "app" + to));
            }
        }

        assertThat(Columns.of(List.of(), edges)).containsEntry(new Key("app199", false), 199);
    }
}
