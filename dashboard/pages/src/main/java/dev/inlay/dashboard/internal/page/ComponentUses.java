package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.internal.component.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The components and other resources of some instances.
 *
 * @param unreadable why manifests cannot be read
 */
record ComponentUses(List<ComponentUse> all, List<String> unreadable) {

    private static final int CONCURRENT_REQUESTS = 16;

    /** Finds those that a viewer may see. */
    static Mono<ComponentUses> find(
            RuntimeReader runtimes, Viewer viewer, List<InstanceState> states, FailedReads failed) {
        return viewer.manifests(states.stream().map(InstanceState::instance).toList())
                .flatMap(manifests -> {
                    Map<Instance, List<Resource>> byInstance = new HashMap<>();
                    manifests.forEach(one -> byInstance.put(one.instance(), one.resources()));
                    return Flux.fromIterable(states)
                            .flatMapSequential(
                                    state -> find(
                                            runtimes,
                                            viewer,
                                            state,
                                            byInstance.getOrDefault(state.instance(), List.of()),
                                            failed),
                                    CONCURRENT_REQUESTS)
                            .flatMapIterable(uses -> uses)
                            .distinct()
                            .collectList()
                            .map(all -> new ComponentUses(all, unreadable(manifests)));
                });
    }

    private static Mono<List<ComponentUse>> find(
            RuntimeReader runtimes, Viewer viewer, InstanceState state, List<Resource> manifests, FailedReads failed) {
        Mono<Map<String, String>> problems = ComponentUse.isSomethingMissing(state, manifests)
                ? failed.attempt(
                                "The state of the components of "
                                        + state.instance().appId(),
                                runtimes.get(viewer, state.instance(), "/v1.0-alpha1/components"))
                        .map(ComponentUses::problems)
                        .defaultIfEmpty(Map.of())
                : Mono.just(Map.of());
        return problems.map(found -> ComponentUse.of(state, manifests, found));
    }

    private static Map<String, String> problems(JsonNode answer) {
        Map<String, String> problems = new HashMap<>();
        for (JsonNode component : answer.path("components")) {
            if (!component.path("state").asText().equals("READY")) {
                problems.put(
                        component.path("name").asText(),
                        component.path("problem").asText("It is not ready yet."));
            }
        }
        return problems;
    }

    private static List<String> unreadable(List<AppManifests> manifests) {
        return manifests.stream()
                .map(AppManifests::problem)
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .toList();
    }
}
