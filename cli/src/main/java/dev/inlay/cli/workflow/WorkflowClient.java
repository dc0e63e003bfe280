package dev.inlay.cli.workflow;

import static dev.inlay.cli.local.ApiConnection.encode;

import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.ApiResponse;
import dev.inlay.cli.local.FailedRequestException;
import dev.inlay.cli.terminal.Json;
import dev.inlay.cli.terminal.JsonReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes for the workflows of one application. Thread-safe. */
final class WorkflowClient {

    private static final String SEARCH = "v1.0-alpha1/workflows";
    private static final String INSTANCES = SEARCH + "/inlay/instances";
    private static final int PAGE_SIZE = 1_000;

    /** A runtime waits 30 seconds for a worker or its store, and a forced purge does so several times. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** @param nextPageToken empty if there are no more */
    record Results(List<Workflow> workflows, String nextPageToken) {}

    private final ApiConnection api;
    private final String appId;
    private final String namespace;

    WorkflowClient(ApiConnection api, String appId, String namespace) {
        this.api = api;
        this.appId = appId;
        this.namespace = namespace;
    }

    /** Asks a runtime for its app id. Empty if it does not tell, as when its API rules deny the metadata. */
    static Optional<String> appIdOf(ApiConnection api) throws FailedRequestException {
        ApiResponse response = api.send("GET", "v1.0/metadata", "application/json", new byte[0], TIMEOUT);
        return Optional.of(Cells.printable(json(response).text("id"))).filter(id -> !id.isEmpty());
    }

    String appId() {
        return appId;
    }

    String namespace() {
        return namespace;
    }

    /**
     * Reads pages up to the limit of the query.
     *
     * @param pageToken empty for the first page
     */
    Results search(Query query, String pageToken) throws FailedRequestException {
        // An id that is used again during the search can be on two pages.
        Map<String, Workflow> found = new LinkedHashMap<>();
        String token = pageToken;
        do {
            List<String> parameters = new ArrayList<>(query.parameters());
            parameters.add("limit=" + Math.min(PAGE_SIZE, query.limit() - found.size()));
            if (!token.isEmpty()) {
                parameters.add("pageToken=" + encode(token));
            }
            JsonObject page = parse(send("GET", SEARCH + "?" + String.join("&", parameters), ""));
            page.objects("instances").stream()
                    .map(Workflow::new)
                    .forEach(workflow -> found.putIfAbsent(workflow.id(), workflow));
            token = page.text("nextPageToken");
        } while (!token.isEmpty() && found.size() < query.limit());
        return new Results(List.copyOf(found.values()), token);
    }

    Optional<Workflow> find(String id) throws FailedRequestException {
        return read(INSTANCES + "/" + encode(id)).map(Workflow::new);
    }

    Workflow get(String id) throws FailedRequestException {
        return find(id).orElseThrow(() -> notFound(id));
    }

    /** Also has the field {@code stuck} if the runtime knows why the workflow cannot go on. */
    Workflow explain(String id) throws FailedRequestException {
        return new Workflow(read(INSTANCES + "/" + encode(id) + "?explain=true").orElseThrow(() -> notFound(id)));
    }

    /** Has {@code instanceId}, {@code name} and {@code events}. */
    JsonObject history(String id) throws FailedRequestException {
        return read(INSTANCES + "/" + encode(id) + "/history").orElseThrow(() -> notFound(id));
    }

    /** Returns the id of the new workflow. */
    String start(Map<String, Object> request) throws FailedRequestException {
        return parse(send("POST", INSTANCES, Json.write(request))).text("instanceId");
    }

    /** @param operation the last segment of its route */
    JsonObject change(String id, String operation, Map<String, Object> request) throws FailedRequestException {
        return parse(send("POST", INSTANCES + "/" + encode(id) + "/" + operation, Json.write(request)));
    }

    /** @param payload empty for none */
    void raise(String id, String event, String payload) throws FailedRequestException {
        check(send("POST", "v1.0/workflows/dapr/" + encode(id) + "/raiseEvent/" + encode(event), payload));
    }

    private Optional<JsonObject> read(String path) throws FailedRequestException {
        ApiResponse response = send("GET", path, "");
        return response.statusCode() == 404 && json(response).has("errorCode")
                ? Optional.empty()
                : Optional.of(parse(response));
    }

    private RefusedException notFound(String id) {
        return new RefusedException("The application " + appId + " has no workflow with the id '" + id
                + "' (expected: an id from inlay workflow list)");
    }

    private ApiResponse send(String verb, String path, String body) throws FailedRequestException {
        return api.send(verb, path, "application/json", body.getBytes(StandardCharsets.UTF_8), TIMEOUT);
    }

    private static JsonObject json(ApiResponse response) {
        return new JsonObject(JsonReader.readObject(response.body()));
    }

    private JsonObject parse(ApiResponse response) throws FailedRequestException {
        check(response);
        JsonObject json = json(response);
        if (response.statusCode() != 204 && json.fields().isEmpty()) {
            throw new FailedRequestException("The response of " + appId
                    + " is no JSON object (expected: Inlay's runtime on the port of its API)");
        }
        return json;
    }

    private void check(ApiResponse response) throws FailedRequestException {
        int status = response.statusCode();
        if (status / 100 == 2) {
            return;
        }
        JsonObject error = json(response);
        String code = error.text("errorCode");
        if (status == 401) {
            throw new FailedRequestException(
                    "The API of " + appId + " needs its token (expected: the token in the variable DAPR_API_TOKEN)");
        } else if ((status == 404 && code.isEmpty()) || code.equals("ERR_DIRECT_INVOKE")) {
            // Dapr's sidecar takes an unknown route for a service invocation.
            throw new FailedRequestException("The runtime of " + appId + " lacks Inlay's routes for workflows"
                    + " (expected: Inlay of this version, and API rules that allow /" + SEARCH + ")."
                    + " For Dapr's sidecar use dapr workflow");
        }
        String message = Cells.printable(
                code.isEmpty()
                        ? "status " + status + ": "
                                + Cells.shortened(response.body().strip())
                        : code + ": " + error.text("message"));
        throw status < 500 ? new RefusedException(message) : new FailedRequestException(message);
    }
}
