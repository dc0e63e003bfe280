package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import reactor.core.publisher.Mono;

/** An addition to Dapr's API: the triggers of jobs and reminders whose attempts are used up. */
final class FailedTriggerEndpoints implements HttpBlock {

    private static final String ALL = "v1.0-alpha1/failed-triggers";
    private static final String ONE = ALL + "/{id}";
    private static final int DEFAULT_LIMIT = 10;

    private final FailedTriggers triggers;

    FailedTriggerEndpoints(ApiBackend backend) {
        this.triggers = backend.client(FailedTriggers.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("ListFailedTriggers", "GET", ALL, this::list),
                Route.of("RetryFailedTriggers", "POST", ALL, call -> count(call, triggers.retry(null))),
                Route.of("DiscardFailedTriggers", "DELETE", ALL, call -> count(call, triggers.discard(null))),
                Route.of("RetryFailedTrigger", "POST", ONE, call -> count(call, triggers.retry(call.parameter("id")))),
                Route.of(
                        "DiscardFailedTrigger",
                        "DELETE",
                        ONE,
                        call -> count(call, triggers.discard(call.parameter("id")))));
    }

    private Mono<InvokeResponse> list(ApiCall call) {
        call.request().body().release();
        return triggers.list(call.limit(DEFAULT_LIMIT))
                .map(page -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeNumberField("total", page.total());
                    json.writeArrayFieldStart("triggers");
                    for (FailedTrigger trigger : page.triggers()) {
                        write(json, trigger);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private static void write(JsonGenerator json, FailedTrigger trigger) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", trigger.id());
        json.writeStringField("name", trigger.key().name());
        if (trigger.key().target() instanceof JobTarget.Actor actor) {
            json.writeStringField("actorType", actor.type());
            json.writeStringField("actorId", actor.id());
        }
        json.writeStringField("dueTime", trigger.due().toString());
        json.writeStringField("failedTime", trigger.failed().toString());
        json.writeNumberField("attempts", trigger.attempts());
        json.writeStringField("reason", trigger.reason());
        json.writeNumberField("dataBytes", trigger.dataBytes());
        byte[] data = JobMessages.body(trigger.data());
        if (data.length > 0 && Json.isDocument(data)) {
            json.writeFieldName("data");
            Json.writeDocument(json, data);
        } else if (data.length > 0) {
            json.writeBinaryField("data_base64", data);
        }
        json.writeEndObject();
    }

    private static Mono<InvokeResponse> count(ApiCall call, Mono<Integer> change) {
        call.request().body().release();
        return change.map(count -> Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            json.writeNumberField("triggers", count);
            json.writeEndObject();
        })));
    }
}
