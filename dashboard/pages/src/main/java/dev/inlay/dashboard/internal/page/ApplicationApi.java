package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeApiException;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Calls routes that Inlay adds to Dapr's API, in any instance of an application, and explains why they fail. */
record ApplicationApi(Fleet fleet, RuntimeApi api, ObjectMapper json) {

    /** A store without an index of workflows is scanned. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /** A runtime waits 30 seconds for a worker, and then says so. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(35);

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    /** The runtime of the application does not serve a route. */
    static final class MissingRouteException extends IllegalStateException {
        MissingRouteException(String app, String path, Throwable cause) {
            super(
                    "The runtime of " + app + " lacks the route " + path.replaceFirst("\\?.*", "")
                            + ". It is Dapr's sidecar, an older Inlay (upgrade it), or its API rules deny the route.",
                    cause);
        }
    }

    /** The applications with workflows come first. */
    List<String> apps(Viewer viewer) {
        return fleet.states(viewer::sees).stream()
                .sorted(Comparator.comparing(state -> !hasWorker(state)))
                .map(state -> state.instance().appId())
                .distinct()
                .toList();
    }

    /** The application that a page names, or else the first one. */
    String selectedApp(PageParameters parameters) {
        return parameters.isSet("app")
                ? parameters.raw("app")
                : apps(parameters.viewer()).stream()
                        .findFirst()
                        .orElseThrow(() -> new Page.NotFoundException("No application is running."));
    }

    static boolean hasWorker(InstanceState state) {
        InstanceMetadata metadata = state.metadata();
        InstanceMetadata.Workflows workflows = metadata == null ? null : metadata.workflows();
        return workflows != null && workflows.connectedWorkers() > 0;
    }

    /** The healthiest first. */
    List<InstanceState> instances(Viewer viewer, String app) {
        return fleet.states(viewer::sees).stream()
                .filter(state -> state.instance().appId().equals(app))
                .sorted(Comparator.comparing(InstanceState::health).thenComparing(state -> !hasWorker(state)))
                .toList();
    }

    Mono<JsonNode> get(Viewer viewer, String app, String path) {
        return send(viewer, app, HttpVerb.GET, path, null);
    }

    /** The elements of an array in a response. */
    <T> List<T> listOf(JsonNode array, Class<T> type) {
        List<T> elements = new ArrayList<>();
        array.forEach(element -> elements.add(json.convertValue(element, type)));
        return elements;
    }

    Mono<JsonNode> send(Viewer viewer, String app, HttpVerb method, String path, byte @Nullable [] body) {
        List<InstanceState> instances = instances(viewer, app);
        if (instances.isEmpty()) {
            return Mono.error(new Page.NotFoundException("No application '" + app + "' is running here."));
        }
        InstanceState state = instances.get(0);
        if (state.health() == InstanceState.Health.SILENT) {
            return Mono.error(new IllegalStateException(withoutApi(app)));
        }
        Map<String, String> headers = body == null ? Map.of() : Map.of("Content-Type", "application/json");
        Duration timeout = method.equals(HttpVerb.GET) ? READ_TIMEOUT : CHANGE_TIMEOUT;
        return viewer.connect(state.instance(), address -> api.send(method, address, path, headers, body, timeout))
                // A history has megabytes.
                .publishOn(Schedulers.boundedElastic())
                .map(this::parse)
                .onErrorMap(ConnectException.class, error -> new IllegalStateException(withoutApi(app), error))
                .onErrorMap(RuntimeApiException.class, error -> explained(app, path, error));
    }

    private JsonNode parse(RuntimeApi.Answer answer) {
        try {
            // A number in the arguments of a job keeps its digits.
            return json.reader()
                    .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .readTree(answer.body());
        } catch (IOException e) {
            throw new IllegalStateException("The answer is not JSON (expected: Inlay's runtime on the API port).", e);
        }
    }

    private static String withoutApi(String app) {
        return "The API of " + app + " does not answer. The application is starting or hangs, or its API is off:"
                + " the starter needs inlay.api.enabled=true.";
    }

    private RuntimeException explained(String app, String path, RuntimeApiException error) {
        if (error.status() == UNAUTHORIZED) {
            return new IllegalStateException(
                    "The API of " + app + " needs a token that the dashboard does not have (DAPR_API_TOKEN).", error);
        }
        // Dapr's sidecar takes an unknown route for a service invocation.
        boolean lacksRoute = (error.status() == (api.isSingleApplication() ? FORBIDDEN : NOT_FOUND)
                        && error.code().isEmpty())
                || error.code().equals("ERR_DIRECT_INVOKE");
        return lacksRoute ? new MissingRouteException(app, path, error) : error;
    }
}
