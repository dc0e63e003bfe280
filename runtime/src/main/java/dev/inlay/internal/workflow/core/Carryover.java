package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The raised events that a workflow has not consumed when it continues as new, and that its next generation gets. */
final class Carryover {

    private Carryover() {}

    /**
     * Dapr's SDK for Java returns the events in the order of a hash set, so their order is taken from the history. Other workers return
     * copies with new timestamps, which cannot be found there. The worker's order is then the only one that is known.
     */
    static List<HistoryEvent> inOrderOfArrival(List<HistoryEvent> returned, WorkflowTask workflowTask) {
        List<HistoryEvent> raised =
                returned.stream().filter(HistoryEvent::hasEventRaised).toList();
        if (raised.size() < 2) {
            return raised;
        }
        Map<Long, Integer> positions = new HashMap<>();
        Stream.concat(workflowTask.past().stream(), workflowTask.added().stream())
                .filter(HistoryEvent::hasEventRaised)
                .forEachOrdered(event -> positions.putIfAbsent(RaisedEvents.fingerprint(event), positions.size()));
        Map<Integer, HistoryEvent> ordered = new TreeMap<>();
        for (HistoryEvent event : raised) {
            Integer position = positions.get(RaisedEvents.fingerprint(event));
            if (position == null || ordered.put(position, event) != null) {
                return raised;
            }
        }
        return List.copyOf(ordered.values());
    }
}
