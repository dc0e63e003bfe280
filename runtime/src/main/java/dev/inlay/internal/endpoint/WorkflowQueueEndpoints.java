package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.QueueStatus;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import reactor.core.publisher.Mono;

/** An addition to Dapr's API: the limits and the load of the queues of workflows. */
record WorkflowQueueEndpoints(ApiBackend backend) implements HttpBlock {

    @Override
    public List<Route> routes() {
        return List.of(Route.of("ListWorkflowQueues", "GET", "v1.0-alpha1/workflows/queues", this::list));
    }

    private Mono<InvokeResponse> list(ApiCall call) {
        call.request().body().release();
        return backend.client(LazyWorkflows.class)
                .queues()
                .collectList()
                .map(queues -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("queues");
                    for (QueueStatus queue : queues) {
                        write(json, queue);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private static void write(JsonGenerator json, QueueStatus status) throws IOException {
        QueueRoute.Gate shared = status.queue().shared();
        QueueStatus.Load load = status.load();
        json.writeStartObject();
        json.writeStringField("name", status.queue().name());
        json.writeNumberField("concurrency", shared == null ? 0 : shared.concurrency());
        json.writeNumberField("perKey", status.queue().perKey());
        json.writeNumberField("intervalMicros", shared == null ? 0 : shared.intervalMicros());
        if (load != null) {
            json.writeNumberField("waiting", load.waiting());
            json.writeFieldName("running");
            json.writeArray(
                    load.running().toArray(String[]::new), 0, load.running().size());
        }
        json.writeEndObject();
    }
}
