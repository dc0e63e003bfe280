package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The topics of all applications: who publishes and subscribes, what waits, and the events that were not accepted. */
final class TopicPage {

    static final String PATH = "/topics";
    static final String SUBSCRIPTIONS = "/v1.0-alpha1/subscriptions";

    private static final Logger LOG = LoggerFactory.getLogger(TopicPage.class);

    private static final int CONCURRENT_REQUESTS = 16;
    private static final int MAX_LETTERS = 20;

    private final Fleet fleet;
    private final RuntimeReader runtimes;

    /**
     * The model.
     *
     * @param problem why dead letters stay where they are; empty if there is no reason
     * @param problems the parts of the page that cannot be read
     */
    record Model(List<Topics.Topic> topics, List<DeadLetters> deadLetters, String problem, List<Problem> problems) {}

    /**
     * The events of a topic that an application did not accept.
     *
     * @param events the first ones
     */
    record DeadLetters(String app, String pubsub, String topic, long count, List<DeadLetter> events) {}

    TopicPage(Fleet fleet, RuntimeReader runtimes) {
        this.fleet = fleet;
        this.runtimes = runtimes;
    }

    Mono<Model> model(Viewer viewer) {
        return model(viewer, "");
    }

    private Mono<Model> model(Viewer viewer, String problem) {
        List<InstanceState> states = fleet.states(viewer::sees);
        FailedReads failed = new FailedReads(PATH);
        return Flux.fromIterable(Topics.subscribers(states))
                .flatMapSequential(
                        state -> failed.attempt(
                                        "The backlogs and dead letters of "
                                                + state.instance().appId(),
                                        runtimes.get(viewer, state.instance(), SUBSCRIPTIONS))
                                .map(answer -> new Topics.Backlog(state.instance(), answer.path("subscriptions"))),
                        CONCURRENT_REQUESTS)
                .collectList()
                .flatMap(backlogs -> Flux.fromIterable(backlogs)
                        .flatMapSequential(backlog -> deadLetters(viewer, backlog, failed), CONCURRENT_REQUESTS)
                        .collectList()
                        .map(letters ->
                                new Model(new Topics(states, backlogs).all(), letters, problem, failed.problems())));
    }

    private Flux<DeadLetters> deadLetters(Viewer viewer, Topics.Backlog backlog, FailedReads failed) {
        return Flux.fromIterable(backlog.subscriptions())
                .filter(subscription -> subscription.path("deadLetters").asLong() > 0)
                .concatMap(subscription -> {
                    String pubsub = subscription.path("pubsubname").asText();
                    String topic = subscription.path("topic").asText();
                    return failed.attempt(
                                    "The dead letters of " + topic,
                                    runtimes.get(
                                            viewer, backlog.instance(), path(pubsub, topic) + "?limit=" + MAX_LETTERS))
                            .map(answer -> {
                                List<DeadLetter> events = new ArrayList<>();
                                answer.path("messages").forEach(message -> events.add(DeadLetter.read(message)));
                                return events;
                            })
                            .defaultIfEmpty(List.of())
                            .map(events -> new DeadLetters(
                                    backlog.instance().appId(),
                                    pubsub,
                                    topic,
                                    subscription.path("deadLetters").asLong(),
                                    events));
                });
    }

    private static String path(String pubsub, String topic) {
        return "/v1.0-alpha1/dead-letters/" + Links.encode(pubsub) + "/" + Links.encode(topic);
    }

    /**
     * Publishes dead letters again or discards them.
     *
     * @return the address to go on with; if the change fails, the page that says why
     */
    Mono<Object> change(PageParameters form) {
        String app = form.raw("app");
        String topic = form.raw("topic");
        boolean isReplay = form.text("action").equals("replay");
        return Flux.fromIterable(Topics.subscribers(fleet.states(form.viewer()::sees)))
                .filter(state -> state.instance().appId().equals(app))
                .next()
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("'" + app + "' is not running.")))
                .flatMap(state -> runtimes.send(
                        isReplay ? HttpVerb.POST : HttpVerb.DELETE,
                        form.viewer(),
                        state.instance(),
                        path(form.raw("pubsub"), topic)))
                .<Object>map(answer -> {
                    LOG.info(
                            "{} the dead letters of topic '{}' of {}, as {} asked for on the dashboard",
                            isReplay ? "Published" : "Discarded",
                            topic,
                            app,
                            form.viewer().name());
                    return PATH;
                })
                .onErrorResume(error -> model(form.viewer(), String.valueOf(error.getMessage())));
    }
}
