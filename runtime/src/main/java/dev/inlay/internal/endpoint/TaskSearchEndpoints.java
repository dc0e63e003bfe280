package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.JobControlEndpoints.text;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The routes of {@link JobClient#search} and {@link JobClient#count}. */
final class TaskSearchEndpoints {

    private TaskSearchEndpoints() {}

    static Mono<InvokeResponse> search(JobClient jobs, ApiCall call) {
        boolean withTraces = isWanted(call, "stackTraces");
        return jobs.search(query(call))
                .map(found -> JobControlResponses.object(found, (json, page) -> writePage(json, page, withTraces)));
    }

    static Mono<InvokeResponse> count(JobClient jobs, ApiCall call) {
        return jobs.count(query(call)).map(count -> JobControlResponses.object(count, TaskSearchEndpoints::writeCount));
    }

    private static TaskQuery query(ApiCall call) {
        try {
            TaskQuery query = TaskQuery.matching(text(call, "text"))
                    .withMethod(text(call, "method"))
                    .withLimit(call.limit(JobControlEndpoints.DEFAULT_LIMIT))
                    .withPageToken(call.query("pageToken"));
            query = text(call, "state").isEmpty() ? query : query.withState(state(text(call, "state")));
            return isWanted(call, "arguments") ? query : query.withoutArguments();
        } catch (IllegalArgumentException e) {
            throw InlayException.of(CommonError.BAD_REQUEST, ErrorMessages.of(e));
        }
    }

    private static boolean isWanted(ApiCall call, String part) {
        return switch (text(call, part)) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw InlayException.of(CommonError.BAD_REQUEST, part + " is unknown (expected: true or false)");
        };
    }

    private static TaskState state(String name) {
        return Stream.of(TaskState.values())
                .filter(state -> state.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "state is unknown (expected: one of " + List.of(TaskState.values()) + ", or none)"));
    }

    private static void writePage(JsonGenerator json, TaskPage page, boolean withTraces) throws IOException {
        json.writeArrayFieldStart("tasks");
        for (TaskInfo task : page.tasks()) {
            writeTask(json, task, withTraces);
        }
        json.writeEndArray();
        writeIfPresent(json, "nextPageToken", page.nextPageToken());
        json.writeBooleanField("complete", page.isComplete());
    }

    private static void writeTask(JsonGenerator json, TaskInfo task, boolean withTrace) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", task.name());
        json.writeStringField("method", task.method());
        json.writeStringField("state", task.state().name());
        json.writeStringField("time", task.time().toString());
        json.writeNumberField("failedAttempts", task.failedAttempts());
        writeIfPresent(json, "key", task.key());
        writeIfPresent(json, "label", task.label());
        String arguments = task.arguments();
        // Without its key, an instance has only the ciphertext.
        if (arguments != null && Json.isDocument(arguments.getBytes(StandardCharsets.UTF_8))) {
            json.writeFieldName("arguments");
            Json.writeDocument(json, arguments.getBytes(StandardCharsets.UTF_8));
        }
        writeIfPresent(json, "runId", task.runId());
        TaskInfo.Failure failure = task.failure();
        if (failure != null) {
            json.writeStringField("failedId", failure.id());
            json.writeStringField("reason", failure.reason());
            writeIfPresent(json, "stackTrace", withTrace ? failure.stackTrace() : null);
        }
        json.writeEndObject();
    }

    private static void writeIfPresent(JsonGenerator json, String field, @Nullable String value) throws IOException {
        if (value != null) {
            json.writeStringField(field, value);
        }
    }

    private static void writeCount(JsonGenerator json, TaskCount count) throws IOException {
        json.writeNumberField("total", count.total());
        json.writeObjectFieldStart("methods");
        for (Map.Entry<String, Long> method : count.byMethod().entrySet()) {
            json.writeNumberField(method.getKey(), method.getValue());
        }
        json.writeEndObject();
        json.writeBooleanField("complete", count.isComplete());
    }
}
