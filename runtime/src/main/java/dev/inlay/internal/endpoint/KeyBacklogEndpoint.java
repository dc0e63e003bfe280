package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.JobControlEndpoints.text;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.control.KeyBacklogs;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import reactor.core.publisher.Mono;

/** The route of {@link KeyBacklogs}. */
final class KeyBacklogEndpoint {

    private KeyBacklogEndpoint() {}

    static Mono<InvokeResponse> answer(JobInspection jobs, ApiCall call) {
        String method = text(call, "method");
        if (method.isEmpty()) {
            throw InlayException.of(CommonError.BAD_REQUEST, "method is missing (expected: the name of a job method)");
        }
        return jobs.keyBacklogs(new KeyBacklogs.Query(method, text(call, "key")))
                .map(found -> JobControlResponses.object(found, KeyBacklogEndpoint::write));
    }

    private static void write(JsonGenerator json, KeyBacklogs backlogs) throws IOException {
        json.writeArrayFieldStart("keys");
        for (KeyBacklogs.Backlog backlog : backlogs.keys()) {
            json.writeStartObject();
            json.writeStringField("key", backlog.key());
            json.writeNumberField("waiting", backlog.waiting());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeBooleanField("complete", backlogs.isComplete());
    }
}
