package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.instance.InstanceState.Health;
import dev.inlay.dashboard.internal.traffic.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An application with the calls that it has received from others in the last minute.
 *
 * @param health the worst one of its instances
 * @param version the versions of the runtime in its instances
 * @param p95Millis of the slowest caller; null if there was no answer
 */
record ApplicationSummary(
        String id,
        Health health,
        int instances,
        String version,
        double perSecond,
        long calls,
        long failures,
        @Nullable Double p95Millis) {

    /**
     * The applications: those with problems first, then by their ids.
     *
     * @param calls all calls of the instances, from {@link Traffic#merged}
     */
    static List<ApplicationSummary> of(List<InstanceState> states, List<Edge> calls) {
        Map<String, List<InstanceState>> byApp = new LinkedHashMap<>();
        states.forEach(state -> byApp.computeIfAbsent(state.instance().appId(), first -> new ArrayList<>())
                .add(state));
        Map<String, List<Edge>> received =
                calls.stream().filter(call -> !call.isToComponent()).collect(Collectors.groupingBy(Edge::to));
        return byApp.entrySet().stream()
                .map(app -> of(app.getKey(), app.getValue(), received.getOrDefault(app.getKey(), List.of())))
                .sorted(Comparator.comparing(app -> app.health() == Health.READY && app.failures() == 0))
                .toList();
    }

    private static ApplicationSummary of(String appId, List<InstanceState> instances, List<Edge> received) {
        return new ApplicationSummary(
                appId,
                instances.stream()
                        .map(InstanceState::health)
                        .max(Health::compareTo)
                        .orElseThrow(),
                instances.size(),
                String.join(
                        ", ",
                        instances.stream()
                                .map(InstanceState::metadata)
                                .filter(Objects::nonNull)
                                .map(InstanceMetadata::version)
                                .distinct()
                                .toList()),
                received.stream().mapToDouble(Edge::perSecond).sum(),
                received.stream().mapToLong(Edge::calls).sum(),
                received.stream().mapToLong(Edge::failures).sum(),
                Traffic.slowest(received));
    }
}
