package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.WorkflowError;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.GetWorkflowResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** Dapr's routes for workflows. The name of the component in their paths has no meaning. */
final class WorkflowEndpoints implements HttpBlock {

    private static final List<String> VERSIONS = List.of("v1.0-alpha1", "v1.0-beta1", "v1.0");
    private static final String ID = "instanceID";
    private static final int ACCEPTED = 202;

    private final AppIdentity self;
    private final LazyWorkflows block;

    WorkflowEndpoints(ApiBackend backend) {
        this.self = backend.app();
        this.block = backend.client(LazyWorkflows.class);
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        for (String version : VERSIONS) {
            String workflow = version + "/workflows/{workflowComponent}/";
            String instance = workflow + "{instanceID}";
            routes.add(route("GetWorkflow", "GET", instance, this::get));
            routes.add(route("RaiseEventWorkflow", "POST", instance + "/raiseEvent/{eventName}", this::raise));
            routes.add(route("StartWorkflow", "POST", workflow + "{workflowName}/start", this::start));
            routes.add(route("PauseWorkflow", "POST", instance + "/pause", change(WorkflowCalls::pause)));
            routes.add(route("ResumeWorkflow", "POST", instance + "/resume", change(WorkflowCalls::resume)));
            routes.add(route("TerminateWorkflow", "POST", instance + "/terminate", change(WorkflowCalls::terminate)));
            routes.add(route("PurgeWorkflow", "POST", instance + "/purge", change(WorkflowCalls::purge)));
        }
        return routes;
    }

    private static Route route(String name, String verb, String pattern, Endpoint endpoint) {
        return Route.of(name, verb, pattern, Route.Kind.CROSS_APPLICATION, endpoint);
    }

    /** @param inBody the app ids that the call has beside those of its query */
    private WorkflowCalls calls(ApiCall call, List<String> inBody) {
        List<String> named = new ArrayList<>(QueryString.all(call.request().query(), OwnWorkflowsEndpoint.APP_ID));
        named.addAll(inBody);
        return new WorkflowCalls(block, WorkflowTargets.appIdOf(self, named));
    }

    private Mono<InvokeResponse> start(ApiCall call) {
        String requestedId = Objects.requireNonNullElse(call.query(ID), "");
        return payload(call)
                .flatMap(input ->
                        calls(call, List.of()).start(call.parameter("workflowName"), requestedId, input, Map.of()))
                .map(id -> Responses.json(ACCEPTED, Json.write(json -> Json.writeStrings(json, Map.of(ID, id)))));
    }

    private Mono<InvokeResponse> raise(ApiCall call) {
        return accepted(payload(call)
                .flatMap(data -> calls(call, List.of()).raise(call.parameter(ID), call.parameter("eventName"), data)));
    }

    private static Mono<ByteString> payload(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ).map(ByteString::copyFrom);
    }

    private Endpoint change(BiFunction<WorkflowCalls, String, Mono<Void>> change) {
        return call -> accepted(RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .doOnNext(RequestBodies::checkObject)
                .flatMap(body ->
                        change.apply(calls(call, body.length > 0 ? appIds(body) : List.of()), call.parameter(ID))));
    }

    /** Dapr reads the body of a change as its gRPC request, which can name an application. */
    private static List<String> appIds(byte[] object) {
        return RequestBodies.parse(object, CommonError.MALFORMED_REQUEST, json -> {
            List<String> appIds = new ArrayList<>();
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                boolean isAppId = field.equals(OwnWorkflowsEndpoint.APP_ID) || field.equals("app_id");
                if (json.nextToken() != JsonToken.VALUE_NULL && isAppId) {
                    appIds.add(json.getText());
                }
                json.skipChildren();
            }
            return appIds;
        });
    }

    private static Mono<InvokeResponse> accepted(Mono<Void> change) {
        return change.then(Mono.fromSupplier(() -> Responses.json(ACCEPTED, "{}".getBytes(StandardCharsets.UTF_8))));
    }

    private Mono<InvokeResponse> get(ApiCall call) {
        call.request().body().release();
        String id = call.parameter(ID);
        return Mono.defer(() -> calls(call, List.of()).get(id))
                .switchIfEmpty(Mono.error(() -> InlayException.of(WorkflowError.INSTANCE_NOT_FOUND, id)))
                .map(status -> Responses.json(200, Json.write(json -> write(json, status))));
    }

    private static void write(JsonGenerator json, GetWorkflowResponse status) throws IOException {
        json.writeStartObject();
        json.writeStringField(ID, status.getInstanceId());
        json.writeStringField("workflowName", status.getWorkflowName());
        json.writeStringField("createdAt", format(status.getCreatedAt()));
        json.writeStringField("lastUpdatedAt", format(status.getLastUpdatedAt()));
        json.writeStringField("runtimeStatus", status.getRuntimeStatus());
        if (status.getPropertiesCount() > 0) {
            json.writeFieldName("properties");
            Json.writeStrings(json, new TreeMap<>(status.getPropertiesMap()));
        }
        json.writeEndObject();
    }

    private static String format(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString();
    }

    @Override
    public void writeMetadata(JsonGenerator json) throws IOException {
        int workers = block.workers();
        if (workers > 0) {
            json.writeObjectFieldStart("workflows");
            json.writeNumberField("connectedWorkers", workers);
            json.writeEndObject();
        }
        List<String> policies = block.accessPolicies();
        if (!policies.isEmpty()) {
            json.writeArrayFieldStart("workflowAccessPolicies");
            for (String name : policies) {
                json.writeStartObject();
                json.writeStringField("name", name);
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }
}
