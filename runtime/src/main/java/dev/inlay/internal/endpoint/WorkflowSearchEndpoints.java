package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.internal.workflow.search.WorkflowSearch;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** An addition to Dapr's API: searches workflows, and rebuilds their index. */
final class WorkflowSearchEndpoints implements HttpBlock {

    private static final String ALL = "v1.0-alpha1/workflows";

    private final ApiBackend backend;

    WorkflowSearchEndpoints(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("SearchWorkflows", "GET", ALL, this::find),
                Route.of("ReindexWorkflows", "POST", ALL + "/reindex", this::reindex));
    }

    private WorkflowSearch search() {
        return backend.client(LazyWorkflows.class).engine().search();
    }

    private Mono<InvokeResponse> find(ApiCall call) {
        call.request().body().release();
        WorkflowQuery query = new WorkflowQuery(
                optional(call, "name"),
                all(call, "status")
                        .flatMap(list -> Stream.of(list.split(",", -1)))
                        .toList(),
                all(call, "tag").toList(),
                time(call, "createdAfter"),
                time(call, "createdBefore"),
                call.limit(WorkflowQuery.DEFAULT_LIMIT),
                optional(call, "pageToken"));
        Mono<WorkflowSearch.Page<WorkflowRow>> found = "true".equals(call.query("indexOnly"))
                ? search().findInIndex(query)
                        .switchIfEmpty(Mono.error(() -> new InlayException(
                                CommonError.API_UNIMPLEMENTED,
                                "the state store has no index of workflows, so a search would scan it")))
                : search().find(query);
        return found.map(page -> Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("instances");
            for (WorkflowRow row : page.items()) {
                write(json, row);
            }
            json.writeEndArray();
            if (page.nextToken() != null) {
                json.writeStringField("nextPageToken", page.nextToken());
            }
            json.writeEndObject();
        })));
    }

    private static @Nullable String optional(ApiCall call, String name) {
        return all(call, name).findFirst().orElse(null);
    }

    /** An empty parameter counts as absent. */
    private static Stream<String> all(ApiCall call, String name) {
        return QueryString.all(call.request().query(), name).stream().filter(value -> !value.isEmpty());
    }

    private static @Nullable Instant time(ApiCall call, String name) {
        String text = optional(call, name);
        try {
            // The plus of an offset that was not encoded arrives as a space.
            return text == null
                    ? null
                    : OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
        } catch (DateTimeParseException e) {
            throw new InlayException(
                    CommonError.BAD_REQUEST,
                    "invalid request: " + name + " is no time (expected: RFC 3339, as 2027-01-31T08:00:00Z)",
                    e);
        }
    }

    private static void write(JsonGenerator json, WorkflowRow row) throws IOException {
        json.writeStartObject();
        json.writeStringField("instanceId", row.instanceId());
        json.writeStringField("name", row.name());
        json.writeStringField("version", row.version());
        json.writeStringField("status", row.status());
        json.writeStringField("createdAt", row.createdAt().toString());
        json.writeStringField("updatedAt", row.updatedAt().toString());
        json.writeObjectFieldStart("tags");
        for (Map.Entry<String, String> tag : row.tags().entrySet()) {
            json.writeStringField(tag.getKey(), tag.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private Mono<InvokeResponse> reindex(ApiCall call) {
        call.request().body().release();
        return search().reindex()
                .map(count -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeNumberField("indexed", count);
                    json.writeEndObject();
                })));
    }
}
