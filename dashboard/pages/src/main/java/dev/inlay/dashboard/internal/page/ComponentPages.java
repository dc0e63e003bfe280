package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.manifest.MaskedManifest;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The components of all applications with the other resources in their manifests, and one of them with its manifest. */
final class ComponentPages {

    private final Fleet fleet;
    private final RuntimeReader runtimes;

    /**
     * The list.
     *
     * @param others resources of other kinds, such as Resiliency
     * @param unreadable why manifests cannot be read
     */
    record Model(List<Problem> problems, List<Summary> components, List<Summary> others, List<String> unreadable) {}

    /**
     * A component or another resource.
     *
     * @param type the type of a component; the kind of other resources
     * @param direction of a binding; otherwise empty
     * @param apps the applications that use it
     * @param failed those that cannot use it
     * @param perSecond the calls and deliveries of all applications in the last minute; so are the following
     */
    record Summary(
            String name,
            String type,
            String version,
            String direction,
            Collection<String> apps,
            Collection<String> failed,
            double perSecond,
            long failures,
            @Nullable Double p95Millis) {}

    /**
     * One component.
     *
     * @param operations the calls of all applications in the last minute
     */
    record Detail(
            Summary summary,
            boolean isComponent,
            List<App> apps,
            List<Operation> operations,
            List<Manifest> manifests) {}

    record Operation(String name, long calls, long failures) {}

    /**
     * An application with a component.
     *
     * @param problem why it cannot use it; empty if it can
     * @param calls null if there were none
     * @param deliveries the events of an input binding; null if there were none
     */
    record App(
            String id,
            String problem,
            @Nullable Edge calls,
            @Nullable Edge deliveries) {}

    /** @param source the file */
    record Manifest(String source, String text) {}

    private record Found(ComponentUses uses, List<Edge> calls, List<Problem> unread) {

        /** The uses of each component, those with problems first. */
        List<List<ComponentUse>> groups() {
            Map<List<String>, List<ComponentUse>> groups = new TreeMap<>(
                    Comparator.comparing((List<String> key) -> key.get(0)).thenComparing(key -> key.get(1)));
            uses.all()
                    .forEach(use -> groups.computeIfAbsent(List.of(use.name(), use.type()), first -> new ArrayList<>())
                            .add(use));
            return groups.values().stream()
                    .sorted(Comparator.comparing(group ->
                            group.stream().allMatch(use -> use.problem().isEmpty())))
                    .toList();
        }
    }

    ComponentPages(Fleet fleet, RuntimeReader runtimes) {
        this.fleet = fleet;
        this.runtimes = runtimes;
    }

    Mono<Model> list(PageParameters parameters) {
        return find(parameters.viewer()).map(found -> {
            Map<Boolean, List<Summary>> summaries = found.groups().stream()
                    .collect(Collectors.partitioningBy(
                            group -> group.get(0).isComponent(),
                            Collectors.mapping(group -> summary(group, found.calls()), Collectors.toList())));
            return new Model(
                    Stream.concat(
                                    found.uses().all().stream()
                                            .filter(use -> !use.problem().isEmpty())
                                            .map(ComponentPages::problem),
                                    found.unread().stream())
                            .distinct()
                            .toList(),
                    summaries.getOrDefault(true, List.of()),
                    summaries.getOrDefault(false, List.of()),
                    found.uses().unreadable());
        });
    }

    Mono<Detail> find(PageParameters parameters) {
        String name = parameters.raw("id");
        String type = parameters.raw("type");
        return find(parameters.viewer())
                .map(found -> found.groups().stream()
                        .filter(group -> group.get(0).name().equals(name)
                                && (type.isEmpty() || group.get(0).type().equals(type)))
                        .findFirst()
                        .map(group -> detail(group, found.calls()))
                        .orElseThrow(() ->
                                new Page.NotFoundException("No running application has a component '" + name + "'.")));
    }

    private Mono<Found> find(Viewer viewer) {
        List<InstanceState> states = fleet.states(viewer::sees);
        FailedReads failed = new FailedReads("/components");
        return ComponentUses.find(runtimes, viewer, states, failed)
                .map(uses -> new Found(uses, Traffic.merged(states), failed.problems()));
    }

    static Problem problem(ComponentUse use) {
        return new Problem(
                use.app() + " cannot use " + use.name(),
                use.problem(),
                Links.to("/components/" + Links.encode(use.name()), "type", use.type()));
    }

    private static Summary summary(List<ComponentUse> group, List<Edge> calls) {
        ComponentUse first = group.get(0);
        List<Edge> own = calls(group, calls);
        return new Summary(
                first.name(),
                first.type(),
                first.version(),
                group.stream()
                        .map(ComponentUse::direction)
                        .filter(direction -> !direction.isEmpty())
                        .reduce((one, other) -> one.equals(other) ? one : "input and output")
                        .orElse(""),
                apps(group, true),
                apps(group, false),
                own.stream().mapToDouble(Edge::perSecond).sum(),
                own.stream().mapToLong(Edge::failures).sum(),
                Traffic.slowest(own));
    }

    private static Collection<String> apps(List<ComponentUse> group, boolean areUsable) {
        return group.stream()
                .filter(use -> use.problem().isEmpty() == areUsable)
                .map(ComponentUse::app)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Edge> calls(List<ComponentUse> group, List<Edge> calls) {
        return calls.stream()
                .filter(call -> call.isToComponent()
                        && group.stream()
                                .anyMatch(use -> use.isComponent()
                                        && use.app().equals(call.from())
                                        && use.name().equals(call.to())))
                .toList();
    }

    private static @Nullable Edge ofApp(List<Edge> calls, String appId, boolean isDelivery) {
        return calls.stream()
                .filter(call -> call.from().equals(appId) && call.isDelivery() == isDelivery)
                .findFirst()
                .orElse(null);
    }

    private static Detail detail(List<ComponentUse> group, List<Edge> calls) {
        List<Edge> own = calls(group, calls);
        return new Detail(
                summary(group, calls),
                group.get(0).isComponent(),
                group.stream()
                        .map(use -> new App(
                                use.app(), use.problem(), ofApp(own, use.app(), false), ofApp(own, use.app(), true)))
                        .distinct()
                        .toList(),
                Traffic.operations(own).entrySet().stream()
                        .map(entry -> new Operation(
                                entry.getKey(),
                                entry.getValue().calls(),
                                entry.getValue().failures()))
                        .toList(),
                group.stream()
                        .map(ComponentUse::manifest)
                        .filter(Objects::nonNull)
                        .distinct()
                        .map(manifest -> new Manifest(manifest.source().toString(), MaskedManifest.yaml(manifest)))
                        .toList());
    }
}
