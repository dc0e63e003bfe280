package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Reads documents from the APIs of instances. */
record RuntimeReader(RuntimeApi api, ObjectMapper json) {

    /**
     * A JSON document; missing if the answer is empty.
     *
     * @param path the path and the query, encoded
     */
    Mono<JsonNode> get(Viewer viewer, Instance instance, String path) {
        return send(HttpVerb.GET, viewer, instance, path);
    }

    /** The answer to a request without a body; see {@link #get}. */
    Mono<JsonNode> send(HttpVerb method, Viewer viewer, Instance instance, String path) {
        return viewer.connect(instance, address -> api.send(method, address, path, Map.of(), null))
                .map(answer -> {
                    try {
                        return json.readTree(answer.body());
                    } catch (IOException e) {
                        throw new UncheckedIOException("The answer is not JSON: " + e.getMessage(), e);
                    }
                });
    }
}
