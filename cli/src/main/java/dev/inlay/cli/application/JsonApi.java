package dev.inlay.cli.application;

import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.ApiResponse;
import dev.inlay.cli.local.FailedRequestException;
import dev.inlay.cli.terminal.JsonReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * Inlay's own routes of one application, with their errors in words. Thread-safe.
 *
 * @param routes what a runtime lacks that does not know them, and the cure
 */
public record JsonApi(ApiConnection api, String appId, String routes) {

    /** A runtime waits 30 seconds for a worker or its store, and a forced purge does so several times. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Asks a runtime for its app id. Empty if it does not answer, as when its API rules deny the metadata. */
    static Optional<String> appIdOf(ApiConnection api) throws FailedRequestException {
        ApiResponse response = api.send("GET", "v1.0/metadata", "application/json", new byte[0], TIMEOUT);
        return Optional.of(Cells.printable(json(response).text("id"))).filter(id -> !id.isEmpty());
    }

    public ApiResponse send(String verb, String path, String body) throws FailedRequestException {
        return api.send(verb, path, "application/json", body.getBytes(StandardCharsets.UTF_8), TIMEOUT);
    }

    public static JsonObject json(ApiResponse response) {
        return new JsonObject(JsonReader.readObject(response.body()));
    }

    public JsonObject parse(ApiResponse response) throws FailedRequestException {
        check(response);
        JsonObject json = json(response);
        if (response.statusCode() != 204 && json.fields().isEmpty()) {
            throw new FailedRequestException("The response of " + appId
                    + " is no JSON object (expected: Inlay's runtime on the port of its API)");
        }
        return json;
    }

    public void check(ApiResponse response) throws FailedRequestException {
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
            throw new FailedRequestException("The runtime of " + appId + " lacks Inlay's routes for " + routes);
        }
        String message = Cells.printable(
                code.isEmpty()
                        ? "status " + status + ": "
                                + Cells.shortened(response.body().strip())
                        : code + ": " + error.text("message"));
        throw status < 500 ? new RefusedException(message) : new FailedRequestException(message);
    }

    /** For a value that becomes a segment of a path, where these would lead to another route. */
    public static String segment(String name, String text) throws UsageException {
        if (text.isEmpty() || text.equals(".") || text.equals("..") || text.contains("/")) {
            throw new UsageException(name + " is '" + text + "' (expected: not empty, not . or .., and without /)");
        }
        return text;
    }
}
