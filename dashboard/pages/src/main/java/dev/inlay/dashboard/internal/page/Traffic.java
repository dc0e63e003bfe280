package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds up the calls of instances. */
final class Traffic {

    private Traffic() {}

    /** The calls between applications, each pair once, in the order of their names. */
    static List<Edge> merged(Collection<InstanceState> states) {
        Map<String, Edge> edges = new TreeMap<>();
        for (InstanceState state : states) {
            for (Edge call : state.calls()) {
                edges.merge(
                        call.from() + '\n' + call.isToComponent() + call.to() + '\n' + call.isDelivery(),
                        call,
                        Traffic::sum);
            }
        }
        return List.copyOf(edges.values());
    }

    private static Edge sum(Edge one, Edge other) {
        return new Edge(
                one.from(),
                one.to(),
                one.isToComponent(),
                one.perSecond() + other.perSecond(),
                one.calls() + other.calls(),
                one.failures() + other.failures(),
                slowest(List.of(one, other)),
                one.isDelivery(),
                operations(List.of(one, other)));
    }

    /** The calls of each operation, in the order of their names. */
    static Map<String, Edge.Operation> operations(Collection<Edge> calls) {
        Map<String, Edge.Operation> operations = new TreeMap<>();
        calls.forEach(
                call -> call.operations().forEach((name, one) -> operations.merge(name, one, Edge.Operation::plus)));
        return operations;
    }

    static @Nullable Double slowest(Collection<Edge> calls) {
        return calls.stream()
                .map(Edge::p95Millis)
                .filter(Objects::nonNull)
                .max(Double::compare)
                .orElse(null);
    }
}
