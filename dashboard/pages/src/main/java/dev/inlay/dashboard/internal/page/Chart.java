package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.traffic.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * How a number has changed in the last minutes.
 *
 * @param highest the highest value
 * @param width the width of the line; it is {@link #HEIGHT} high
 * @param line for the attribute {@code d} of an SVG path; empty if there are not yet two values
 */
record Chart(double highest, int width, String line) {

    private static final double HEIGHT = 30;
    private static final double NANOS_PER_SECOND = 1e9;

    /** The charts of some calls in the last minutes. */
    record Calls(long minutes, Chart perSecond, Chart p95Millis, Chart failedPerSecond) {

        /** @param isShown which calls count */
        static Calls of(Collection<InstanceState> states, Predicate<Edge> isShown) {
            Map<Long, List<Edge>> slots = new TreeMap<>();
            for (InstanceState state : states) {
                for (Slot slot : state.history()) {
                    List<Edge> calls = slots.computeIfAbsent(slot.number(), first -> new ArrayList<>());
                    slot.calls().stream().filter(isShown).forEach(calls::add);
                }
            }
            return new Calls(
                    Math.round(slots.size() * Slot.LENGTH / NANOS_PER_SECOND / 60),
                    chart(
                            slots,
                            calls -> calls.stream().mapToDouble(Edge::perSecond).sum()),
                    chart(slots, calls -> {
                        Double slowest = Traffic.slowest(calls);
                        return slowest == null ? 0 : slowest;
                    }),
                    chart(
                            slots,
                            calls -> calls.stream().mapToLong(Edge::failures).sum() * NANOS_PER_SECOND / Slot.LENGTH));
        }
    }

    private static Chart chart(Map<Long, List<Edge>> slots, ToDoubleFunction<List<Edge>> value) {
        List<Double> values = slots.values().stream().map(value::applyAsDouble).toList();
        double highest = values.stream().mapToDouble(each -> each).max().orElse(0);
        StringBuilder line = new StringBuilder();
        for (int x = 0; x < values.size() && values.size() > 1; x++) {
            double y = highest == 0 ? HEIGHT : HEIGHT - values.get(x) / highest * HEIGHT;
            line.append(x == 0 ? 'M' : 'L').append(x).append(' ').append(Math.round(y * 10) / 10.0);
        }
        return new Chart(highest, values.size() - 1, line.toString());
    }
}
