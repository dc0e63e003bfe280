package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.internal.actor.ReservedKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One actor with its state and its reminders, and the stuck turns of its application. */
final class ActorPage {

    private static final int MAX_KEYS = 1000;
    private static final int MAX_VALUES = 50;
    private static final int CONCURRENT_REQUESTS = 8;

    /** Separates type, id and key in state stores. */
    private static final String SEPARATOR = "||";

    private final Fleet fleet;
    private final RuntimeReader runtimes;

    /**
     * The model.
     *
     * @param isListed whether the store was asked for the keys of {@code ids} and {@code state}
     * @param ids actors of this type that have state
     * @param isCut whether there may be more of them
     * @param id the selected actor; empty for none
     * @param problems the parts of the page that cannot be read
     */
    record Model(
            String app,
            String type,
            List<InstanceMetadata.ActorType> types,
            boolean isListed,
            Collection<String> ids,
            boolean isCut,
            String id,
            List<Value> state,
            List<Reminder> reminders,
            List<StuckTurn> stuck,
            List<Problem> problems) {}

    /** A turn that the application has not finished for a long time. */
    record StuckTurn(String type, String id, String method, long seconds) {}

    /** A value in the state of the actor, as JSON with indentation. */
    record Value(String key, String text) {}

    /** A reminder in the words of Dapr's API; a field that is not set is empty, and so is the next time if only a scheduler knows it. */
    record Reminder(String name, String nextTime, String dueTime, String period, String ttl, String data) {}

    private record Host(Viewer viewer, InstanceState state, String type, FailedReads failed) {}

    ActorPage(Fleet fleet, RuntimeReader runtimes) {
        this.fleet = fleet;
        this.runtimes = runtimes;
    }

    Mono<Model> model(PageParameters parameters) {
        String app = parameters.isSet("app")
                ? parameters.raw("app")
                : fleet.states(parameters.viewer()::sees).stream()
                        .filter(state -> !ApplicationPage.actors(List.of(state)).isEmpty())
                        .map(state -> state.instance().appId())
                        .findFirst()
                        .orElseThrow(() -> new Page.NotFoundException("No application with actors is running here."));
        List<InstanceState> instances = fleet.states(parameters.viewer()::sees).stream()
                .filter(state -> state.instance().appId().equals(app))
                .toList();
        List<InstanceMetadata.ActorType> types = ApplicationPage.actors(instances);
        if (types.isEmpty()) {
            throw new Page.NotFoundException("No application '" + app + "' with actors is running here.");
        }
        String type =
                parameters.isSet("type") ? parameters.raw("type") : types.get(0).type();
        FailedReads failed = new FailedReads(Links.to("/applications/" + Links.encode(app)));
        Host host = new Host(parameters.viewer(), host(instances, type), type, failed);
        String id = parameters.raw("actor");
        boolean isListed = parameters.mayListKeysOf(host.state().instance());
        return Mono.zip(
                        isListed ? keys(host, "") : Mono.just(List.<String>of()),
                        id.isEmpty() || !isListed ? Mono.just(List.<Value>of()) : values(host, id),
                        reminders(host, id),
                        stuckTurns(parameters.viewer(), instances, failed))
                .map(found -> new Model(
                        app,
                        type,
                        types,
                        isListed,
                        found.getT1().stream()
                                .map(key -> key.substring(0, Math.max(0, key.lastIndexOf(SEPARATOR))))
                                .collect(Collectors.toCollection(TreeSet::new)),
                        found.getT1().size() >= MAX_KEYS,
                        id,
                        found.getT2(),
                        found.getT3(),
                        found.getT4(),
                        failed.problems()));
    }

    /** The oldest first. Only instances that report some are asked, so never a daprd. */
    private Mono<List<StuckTurn>> stuckTurns(Viewer viewer, List<InstanceState> instances, FailedReads failed) {
        return Flux.fromIterable(instances)
                .filter(state -> ApplicationPage.actors(List.of(state)).stream().anyMatch(type -> type.stuck() > 0))
                .flatMap(
                        state -> failed.attempt(
                                "The stuck turns", runtimes.get(viewer, state.instance(), "/v1.0-alpha1/actors/stuck")),
                        CONCURRENT_REQUESTS)
                .flatMapIterable(answer -> answer.path("turns"))
                .map(turn -> new StuckTurn(
                        turn.path("actorType").asText(),
                        turn.path("actorID").asText(),
                        turn.path("method").asText(),
                        turn.path("seconds").asLong()))
                .sort(Comparator.comparingLong(StuckTurn::seconds).reversed())
                .take(MAX_VALUES)
                .collectList();
    }

    /** An instance that hosts the type; the others know its actors, too, but daprd only tells about its own. */
    private static InstanceState host(List<InstanceState> instances, String type) {
        return instances.stream()
                .filter(state -> ApplicationPage.actors(List.of(state)).stream()
                        .anyMatch(hosted -> hosted.type().equals(type)))
                .findFirst()
                .orElseThrow(() -> new Page.NotFoundException("No instance has actors of type '" + type + "'."));
    }

    /** The keys of actors of a type without the type; empty if the store cannot list them. */
    private Mono<List<String>> keys(Host host, String beginning) {
        String prefix = host.type() + SEPARATOR + beginning;
        return Flux.fromIterable(Objects.requireNonNull(host.state().metadata()).components())
                .filter(component -> component.capabilities().contains("ACTOR"))
                .concatMap(store -> host.failed()
                        .attempt(
                                "The state",
                                runtimes.get(
                                        host.viewer(),
                                        host.state().instance(),
                                        Links.to(
                                                "/v1.0-alpha1/state/" + Links.encode(store.name()) + "/keys",
                                                "prefix",
                                                prefix,
                                                "limit",
                                                Integer.toString(MAX_KEYS))))
                        .flatMapIterable(answer -> answer.path("keys"))
                        .map(key -> key.asText().substring(prefix.length())))
                .collectList();
    }

    private Mono<List<Value>> values(Host host, String id) {
        return keys(host, id + SEPARATOR)
                .flatMapIterable(keys -> keys)
                .filter(key -> !ReservedKeys.ALL.contains(key))
                .take(MAX_VALUES)
                .flatMapSequential(
                        key -> runtimes.get(
                                        host.viewer(),
                                        host.state().instance(),
                                        path(host, id) + "/state/" + Links.encode(key))
                                .map(value -> new Value(key, value.toPrettyString()))
                                .onErrorResume(error -> Mono.just(new Value(key, String.valueOf(error.getMessage())))),
                        CONCURRENT_REQUESTS)
                .collectList();
    }

    private Mono<List<Reminder>> reminders(Host host, String id) {
        if (id.isEmpty()) {
            return Mono.just(List.of());
        }
        return host.failed()
                .attempt(
                        "The reminders",
                        runtimes.get(
                                host.viewer(), host.state().instance(), path(host, id) + "/reminders?nextTime=true"))
                .map(answer -> {
                    List<Reminder> reminders = new ArrayList<>();
                    answer.path("reminders").forEach(reminder -> reminders.add(reminder(reminder)));
                    return reminders;
                })
                .defaultIfEmpty(List.of());
    }

    private static String path(Host host, String id) {
        return "/v1.0/actors/" + Links.encode(host.type()) + "/" + Links.encode(id);
    }

    private static Reminder reminder(JsonNode reminder) {
        return new Reminder(
                reminder.path("name").asText(),
                reminder.path("nextTime").asText(),
                reminder.path("dueTime").asText(),
                reminder.path("period").asText(),
                reminder.path("ttl").asText(),
                reminder.has("data") ? reminder.path("data").toString() : "");
    }
}
