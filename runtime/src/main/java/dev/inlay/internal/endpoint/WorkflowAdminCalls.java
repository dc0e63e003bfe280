package dev.inlay.internal.endpoint;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.WorkflowError;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkflowEngine;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import java.util.Objects;
import reactor.core.publisher.Mono;

/**
 * Translates the calls of {@link WorkflowAdminEndpoints}. A change is answered when the status shows it; a cancellation when it is stored,
 * because its compensations can take days.
 */
final class WorkflowAdminCalls {

    private WorkflowAdminCalls() {}

    static Mono<InvokeResponse> answer(ApiBackend backend, ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .flatMap(body -> answer(backend.client(LazyWorkflows.class).engine(), call, body))
                .switchIfEmpty(Mono.error(Refusal.NOT_FOUND::exception))
                .onErrorMap(
                        error -> Refusal.of(error) != null,
                        error -> refused(call.route().name(), error));
    }

    /** Empty if there is no such workflow. */
    private static Mono<InvokeResponse> answer(WorkflowEngine engine, ApiCall call, byte[] body) {
        Workflows workflows = engine.client();
        String route = call.route().name();
        if (route.equals(WorkflowAdminEndpoints.START)) {
            return workflows.start(WorkflowAdminRequests.start(body)).map(WorkflowAdminResponses::started);
        }
        String id = call.parameter("instanceId");
        return switch (route) {
            case WorkflowAdminEndpoints.GET -> describe(engine, id, "true".equals(call.query("explain")));
            case WorkflowAdminEndpoints.HISTORY ->
                workflows
                        .read(id)
                        .filter(StoredInstance::exists)
                        .map(instance -> WorkflowAdminResponses.history(instance, "true".equals(call.query("inbox"))));
            case WorkflowAdminEndpoints.SUSPEND ->
                workflows
                        .suspend(id, WorkflowAdminRequests.suspend(body))
                        .then(awaitOtherThan(workflows, id, OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING));
            case WorkflowAdminEndpoints.RESUME ->
                workflows
                        .resume(id, WorkflowAdminRequests.resume(body))
                        .then(awaitOtherThan(workflows, id, OrchestrationStatus.ORCHESTRATION_STATUS_SUSPENDED));
            case WorkflowAdminEndpoints.CANCEL ->
                workflows.raise(id, WorkflowAdminRequests.cancel(body)).thenReturn(Responses.NO_CONTENT);
            case WorkflowAdminEndpoints.TERMINATE ->
                workflows
                        .terminate(id, WorkflowAdminRequests.terminate(body))
                        .then(workflows.awaitUnlessPurged(id, Workflows::hasEnded))
                        .thenReturn(Responses.NO_CONTENT);
            case WorkflowAdminEndpoints.PURGE -> {
                WorkflowAdminRequests.Purge purge = WorkflowAdminRequests.purge(body);
                yield workflows.purge(id, purge.isRecursive(), purge.isForced()).map(WorkflowAdminResponses::purged);
            }
            case WorkflowAdminEndpoints.RETRY ->
                workflows.retry(id, WorkflowAdminRequests.mayStartOver(body)).thenReturn(Responses.NO_CONTENT);
            case WorkflowAdminEndpoints.RERUN ->
                workflows.rerun(WorkflowAdminRequests.rerun(id, body)).map(WorkflowAdminResponses::started);
            default -> throw new IllegalArgumentException("no such route: " + route);
        };
    }

    /** @param isExplaining whether to ask the host of the workflow why it is stuck, which can take a second */
    private static Mono<InvokeResponse> describe(WorkflowEngine engine, String id, boolean isExplaining) {
        return engine.client().read(id).filter(StoredInstance::exists).flatMap(instance -> {
            Mono<String> stuck = isExplaining ? engine.stuckReasonOf(instance.metadata()) : Mono.empty();
            return stuck.defaultIfEmpty("").map(reason -> WorkflowAdminResponses.status(instance, reason));
        });
    }

    /** Does not wait for the opposite status, which a workflow that is pending or stalled may not get for days. */
    private static Mono<InvokeResponse> awaitOtherThan(Workflows workflows, String id, OrchestrationStatus before) {
        return workflows
                .awaitUnlessPurged(id, status -> status.getRuntimeStatus() != before)
                .thenReturn(Responses.NO_CONTENT);
    }

    /** Has the codes of Dapr's routes, but not their status 500 for a request that the client must change. */
    private static InlayException refused(String route, Throwable error) {
        Refusal refusal = Objects.requireNonNull(Refusal.of(error));
        int status = switch (refusal) {
            case NOT_FOUND -> 404;
            case EXISTS, NOT_COMPLETED, ENDED, STALLED -> 409;
            case INVALID -> 400;
            case DENIED -> 403;
            case INBOX_FULL -> 429;
            case RETRY -> 503;
        };
        // What a rerun does not find can be an event.
        boolean isUnknown = refusal == Refusal.NOT_FOUND && !route.equals(WorkflowAdminEndpoints.RERUN);
        return new Refused(isUnknown ? WorkflowError.INSTANCE_NOT_FOUND : codeOf(route), status, error);
    }

    private static WorkflowError codeOf(String route) {
        return switch (route) {
            case WorkflowAdminEndpoints.START, WorkflowAdminEndpoints.RETRY, WorkflowAdminEndpoints.RERUN ->
                WorkflowError.START;
            case WorkflowAdminEndpoints.SUSPEND -> WorkflowError.PAUSE;
            case WorkflowAdminEndpoints.RESUME -> WorkflowError.RESUME;
            case WorkflowAdminEndpoints.CANCEL -> WorkflowError.RAISE_EVENT;
            case WorkflowAdminEndpoints.TERMINATE -> WorkflowError.TERMINATE;
            case WorkflowAdminEndpoints.PURGE -> WorkflowError.PURGE;
            default -> WorkflowError.GET;
        };
    }

    private static final class Refused extends InlayException {

        private static final long serialVersionUID = 1;

        Refused(WorkflowError code, int httpStatus, Throwable cause) {
            super(code, httpStatus, code.grpcStatus(), Refusal.messageOf(cause), cause);
        }
    }
}
