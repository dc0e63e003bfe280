package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.AppControl;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.traffic.PolicyActivity;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** One application: its instances, calls, policies, jobs, components, subscriptions and actors. */
final class ApplicationPage {

    private static final int MAX_FAILED_TRIGGERS = 20;
    private static final int MAX_JOBS = 10;

    private final Fleet fleet;
    private final RuntimeReader runtimes;
    private final TimeSource time;

    /**
     * The model.
     *
     * @param problems the components that it cannot use, and the parts of the page that cannot be read
     * @param calls its calls, and those of others to it
     * @param charts the same in the last minutes
     * @param resources what its manifests describe, and components without a manifest
     * @param actors the number of active actors of all its instances
     * @param members of its cluster, if the dashboard shows only this application
     */
    record Model(
            String id,
            List<InstanceState> instances,
            List<Problem> problems,
            List<Edge> calls,
            Chart.Calls charts,
            Collection<PolicyActivity> policies,
            List<JobView> jobs,
            FailedTriggerList failedTriggers,
            List<Resource> resources,
            List<InstanceMetadata.Subscription> subscriptions,
            List<InstanceMetadata.ActorType> actors,
            List<Member> members) {}

    /** @param isSelf whether it has answered */
    record Member(
            String appId,
            String instance,
            String address,
            boolean isSelf,
            boolean isServing,
            boolean isCalledThroughDatabase,
            int actorTypes) {}

    /** A component, or another resource with its kind as type. */
    record Resource(String name, String type, String version, boolean isUsable) {}

    ApplicationPage(Fleet fleet, RuntimeReader runtimes, TimeSource time) {
        this.fleet = fleet;
        this.runtimes = runtimes;
        this.time = time;
    }

    Mono<Model> model(PageParameters parameters) {
        String id = parameters.raw("id");
        Viewer viewer = parameters.viewer();
        List<InstanceState> all = fleet.states(viewer::sees);
        List<InstanceState> instances = all.stream()
                .filter(state -> state.instance().appId().equals(id))
                .toList();
        AppControl control = parameters.viewer().control();
        if (instances.isEmpty() && (control == null || !control.isKnown(id))) {
            throw new Page.NotFoundException(
                    "No application '" + id + "' is running here. The overview shows those that are.");
        }
        FailedReads failed = new FailedReads(Links.to("/applications/" + Links.encode(id)));
        return Mono.zip(
                        ComponentUses.find(runtimes, viewer, instances, failed),
                        failed.attempt("The jobs", readJobs(parameters, instances))
                                .defaultIfEmpty(List.of()),
                        failed.attempt(
                                        "The failed jobs and reminders",
                                        FailedTriggerList.read(
                                                new TaskApi(id, path -> ask(viewer, instances, path, answer -> answer)),
                                                MAX_FAILED_TRIGGERS))
                                .defaultIfEmpty(FailedTriggerList.NONE),
                        !runtimes.api().isSingleApplication()
                                ? Mono.just(List.<Member>of())
                                : failed.attempt(
                                                "The members",
                                                ask(viewer, instances, "/members", ApplicationPage::members))
                                        .defaultIfEmpty(List.of()))
                .map(found -> model(
                        id,
                        all,
                        instances,
                        found.getT1().all(),
                        found.getT2(),
                        found.getT3(),
                        found.getT4(),
                        failed.problems()));
    }

    /** The page shows the first jobs only. Its JSON has all of them, as does the page if the runtime or the scheduler cannot search. */
    private Mono<List<JobView>> readJobs(PageParameters parameters, List<InstanceState> instances) {
        Viewer viewer = parameters.viewer();
        Mono<List<JobView>> all = ask(viewer, instances, "/v1.0-alpha1/jobs", this::jobs);
        if (parameters.asksForJson()) {
            return all;
        }
        return FailedReads.ifOffered(
                        ask(viewer, instances, "/v1.0-alpha1/jobs/-/search?kind=named&limit=" + MAX_JOBS, this::jobs))
                .switchIfEmpty(all);
    }

    private static Optional<InstanceState> healthiest(List<InstanceState> instances) {
        return instances.stream()
                .filter(state -> state.health() != InstanceState.Health.SILENT)
                .min(Comparator.comparing(InstanceState::health));
    }

    private static Model model(
            String id,
            List<InstanceState> all,
            List<InstanceState> instances,
            List<ComponentUse> uses,
            List<JobView> jobs,
            FailedTriggerList failedTriggers,
            List<Member> members,
            List<Problem> unread) {
        Predicate<Edge> isOwn = call ->
                call.from().equals(id) || (!call.isToComponent() && call.to().equals(id));
        return new Model(
                id,
                instances,
                Stream.concat(
                                uses.stream()
                                        .filter(use -> !use.problem().isEmpty())
                                        .map(ComponentPages::problem),
                                unread.stream())
                        .toList(),
                Traffic.merged(all).stream().filter(isOwn).toList(),
                Chart.Calls.of(all, isOwn),
                policies(instances),
                jobs,
                failedTriggers,
                uses.stream()
                        .map(use -> new Resource(
                                use.name(),
                                use.type(),
                                use.version(),
                                use.problem().isEmpty()))
                        .distinct()
                        .sorted(Comparator.comparing(Resource::type).thenComparing(Resource::name))
                        .toList(),
                distinct(instances, InstanceMetadata::subscriptions),
                actors(instances),
                members);
    }

    private static List<Member> members(JsonNode answer) {
        List<Member> members = new ArrayList<>();
        answer.path("items")
                .forEach(member -> members.add(new Member(
                        member.path("appId").asText(),
                        member.path("instance").asText(),
                        member.path("address").asText("no port"),
                        member.path("self").asBoolean(),
                        member.path("serving").asBoolean(true),
                        member.path("calledThroughDatabase").asBoolean(),
                        member.path("actorTypes").asInt())));
        return members;
    }

    /** Asks one instance, because each knows all jobs. Empty if none answers at present. */
    private <T> Mono<T> ask(Viewer viewer, List<InstanceState> instances, String path, Function<JsonNode, T> reader) {
        return Mono.justOrEmpty(healthiest(instances))
                .flatMap(state -> runtimes.get(viewer, state.instance(), path))
                .map(reader);
    }

    private List<JobView> jobs(JsonNode answer) {
        List<JobView> jobs = new ArrayList<>();
        answer.path("jobs").forEach(job -> jobs.add(JobView.read(job, time.now())));
        jobs.removeIf(job -> ReservedJobs.contains(job.name()));
        return jobs;
    }

    private static Collection<PolicyActivity> policies(List<InstanceState> instances) {
        Map<String, PolicyActivity> byTarget = new TreeMap<>();
        instances.stream()
                .flatMap(state -> state.policies().stream())
                .forEach(policy -> byTarget.merge(policy.target(), policy, ApplicationPage::sum));
        return byTarget.values();
    }

    /** An open circuit breaker of one instance counts more than a closed one of another. */
    private static PolicyActivity sum(PolicyActivity one, PolicyActivity other) {
        return new PolicyActivity(
                one.target(),
                one.breaker().compareTo(other.breaker()) >= 0 ? one.breaker() : other.breaker(),
                one.retries() + other.retries(),
                one.timeouts() + other.timeouts());
    }

    private static <T> List<T> distinct(List<InstanceState> instances, Function<InstanceMetadata, List<T>> values) {
        return instances.stream()
                .map(InstanceState::metadata)
                .filter(Objects::nonNull)
                .flatMap(metadata -> values.apply(metadata).stream())
                .distinct()
                .toList();
    }

    /** The types of actors that some instances host, with the number of active ones. Those of the workflow engine are shown as workflows. */
    static List<InstanceMetadata.ActorType> actors(List<InstanceState> instances) {
        return instances.stream()
                .map(InstanceState::metadata)
                .filter(Objects::nonNull)
                .map(InstanceMetadata::actors)
                .filter(Objects::nonNull)
                .flatMap(actors -> actors.types().stream())
                .filter(type -> !InternalActorTypes.contains(type.type()))
                .collect(Collectors.toMap(
                        InstanceMetadata.ActorType::type,
                        type -> type,
                        (one, other) -> new InstanceMetadata.ActorType(
                                one.type(), one.count() + other.count(), one.stuck() + other.stuck()),
                        TreeMap::new))
                .values()
                .stream()
                .toList();
    }
}
