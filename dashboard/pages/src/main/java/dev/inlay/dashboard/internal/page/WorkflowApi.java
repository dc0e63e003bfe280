package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApiException;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import reactor.core.publisher.Mono;

/** Calls the routes for workflows of an application, in any of its instances. */
record WorkflowApi(ApplicationApi api) {

    static final String SEARCH = "/v1.0-alpha1/workflows";

    /** The route of a workflow. */
    static String pathOf(String id) {
        return SEARCH + "/inlay/instances/" + Links.segment(id);
    }

    List<String> apps(Viewer viewer) {
        return api.apps(viewer);
    }

    /** What the dashboard calls an application that a history of another one names. Both are in the same namespace. */
    String neighbour(Viewer viewer, String app, String appId) {
        if (appId.isEmpty()) {
            return app;
        }
        List<String> apps = apps(viewer);
        return api.instances(viewer, app).stream()
                .map(state -> appId + '.' + state.instance().namespace())
                .filter(apps::contains)
                .findFirst()
                .orElse(appId);
    }

    Mono<JsonNode> get(Viewer viewer, String app, String path) {
        return explained(app, api.get(viewer, app, path));
    }

    Mono<JsonNode> post(Viewer viewer, String app, String path, String body) {
        return explained(app, api.send(viewer, app, HttpVerb.POST, path, body.getBytes(StandardCharsets.UTF_8)));
    }

    private static Mono<JsonNode> explained(String app, Mono<JsonNode> call) {
        return call.onErrorMap(
                ApplicationApi.MissingRouteException.class,
                error -> new IllegalStateException(
                        "The runtime of " + app + " lacks Inlay's routes for workflows. It is Dapr's sidecar"
                                + " (use dapr workflow), an older Inlay (upgrade it), or its API rules deny " + SEARCH
                                + ".",
                        error));
    }

    static boolean isUnknownWorkflow(Throwable error) {
        return error instanceof RuntimeApiException refusal && refusal.code().equals("ERR_INSTANCE_ID_NOT_FOUND");
    }
}
