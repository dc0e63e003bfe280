package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The queues of the workflows of an application. */
record QueuePage(ApplicationApi api) {

    static final String PATH = "/queues";

    record Model(List<String> apps, String app, List<Queue> queues, String problem) {}

    /** A limit is 0 if it is not set. The counts are missing for a queue that has only a limit per key. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Queue(
            String name,
            int concurrency,
            int perKey,
            long intervalMicros,
            @Nullable Long waiting,
            @Nullable List<String> running) {}

    Mono<Model> model(PageParameters parameters) {
        List<String> apps = api.apps(parameters.viewer());
        String app = api.selectedApp(parameters);
        return queues(parameters.viewer(), app)
                .map(queues -> new Model(apps, app, queues, ""))
                .onErrorResume(
                        error -> !(error instanceof Page.NotFoundException),
                        error -> Mono.just(new Model(apps, app, List.of(), String.valueOf(error.getMessage()))));
    }

    Mono<List<Queue>> queues(Viewer viewer, String app) {
        return api.get(viewer, app, WorkflowApi.SEARCH + "/queues")
                .map(answer -> api.listOf(answer.path("queues"), Queue.class));
    }
}
