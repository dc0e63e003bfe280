package dev.inlay.api.http;

import static dev.inlay.api.http.JobControlEndpoints.text;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.job.internal.control.JobInspection;
import dev.inlay.job.internal.control.KeyBacklogs;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import reactor.core.publisher.Mono;

/** The route of {@link KeyBacklogs}. */
final class KeyBacklogEndpoint {

    private KeyBacklogEndpoint() {}

    static Mono<InvokeResponse> answer(JobInspection jobs, Call call) {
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
