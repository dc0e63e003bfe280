package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the pages that can have data. */
record AvailablePages(Fleet fleet, RuntimeApi api) {

    /** The names of the optional entries. With {@code telemetry}, the dashboard has calls, traces and logs. */
    Set<String> entries(Viewer viewer) {
        List<InstanceState> states = fleet.states(viewer::sees);
        // An application that has not answered yet may have anything.
        boolean isUnknown = states.stream().anyMatch(state -> state.metadata() == null);
        return Map.of(
                        "telemetry",
                        !api.isSingleApplication(),
                        "workflows",
                        !api.isSingleApplication() || states.stream().anyMatch(ApplicationApi::hasWorker),
                        "jobs",
                        !states.isEmpty(),
                        "queues",
                        states.stream().anyMatch(ApplicationApi::hasWorker),
                        "actors",
                        !ApplicationPage.actors(states).isEmpty(),
                        "state",
                        isUnknown || hasComponent(states, "state."),
                        "topics",
                        // Who publishes is known from the metrics.
                        isUnknown
                                || !Topics.subscribers(states).isEmpty()
                                || (!api.isSingleApplication() && hasComponent(states, "pubsub."))
                                || states.stream()
                                        .anyMatch(state -> !state.topics().isEmpty()))
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean hasComponent(List<InstanceState> states, String kind) {
        return states.stream()
                .flatMap(state -> Stream.ofNullable(state.metadata()))
                .flatMap(metadata -> metadata.components().stream())
                .anyMatch(component -> component.type().startsWith(kind));
    }
}
