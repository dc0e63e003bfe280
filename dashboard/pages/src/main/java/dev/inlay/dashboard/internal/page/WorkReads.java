package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What both {@link WorkChecks} and {@link WorkLevels} read from an application. */
record WorkReads(ApplicationApi api, Viewer viewer, String app) {

    /** Without a worker, a request about workflows would create the engine and its index. */
    boolean hasWorker() {
        return api.instances(viewer, app).stream().anyMatch(ApplicationApi::hasWorker);
    }

    /** Empty without a worker. */
    Flux<QueuePage.Queue> queues() {
        return hasWorker() ? new QueuePage(api).queues(viewer, app).flatMapIterable(all -> all) : Flux.empty();
    }

    Flux<JsonNode> subscriptions() {
        return api.get(viewer, app, TopicPage.SUBSCRIPTIONS).flatMapIterable(answer -> answer.path("subscriptions"));
    }

    /** Only the dashboard inside an application can ask for it. */
    Mono<JsonNode> status() {
        return api.get(viewer, app, "/status");
    }

    /** The name of the instance that has sent this status. */
    static String instanceOf(JsonNode status) {
        return status.path("instance").asText();
    }

    List<String> warningsOf(JsonNode status) {
        return api.listOf(status.path("warnings"), String.class);
    }
}
