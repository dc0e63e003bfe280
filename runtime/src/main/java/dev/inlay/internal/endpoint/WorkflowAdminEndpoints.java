package dev.inlay.internal.endpoint;

import dev.inlay.message.InvokeResponse;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * An addition to Dapr's API: what only its gRPC service can do with a workflow, for {@code inlay workflow} and the dashboard. It is the
 * endpoint of all its routes, so that an application without workflows loads no other class for them.
 */
final class WorkflowAdminEndpoints implements HttpBlock, Endpoint {

    static final String START = "StartWorkflowInstance";
    static final String GET = "GetWorkflowInstance";
    static final String HISTORY = "GetWorkflowHistory";
    static final String SUSPEND = "SuspendWorkflowInstance";
    static final String RESUME = "ResumeWorkflowInstance";
    static final String CANCEL = "CancelWorkflowInstance";
    static final String TERMINATE = "TerminateWorkflowInstance";
    static final String PURGE = "PurgeWorkflowInstance";
    static final String RETRY = "RetryWorkflowInstance";
    static final String RERUN = "RerunWorkflowInstance";

    /** Below {@code workflows}, so that the API rules for workflows apply. */
    private static final String ALL = "v1.0-alpha1/workflows/inlay/instances";

    private static final String ONE = ALL + "/{instanceId}";

    private final ApiBackend backend;

    WorkflowAdminEndpoints(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(START, "POST", ALL, this),
                Route.of(GET, "GET", ONE, this),
                Route.of(HISTORY, "GET", ONE + "/history", this),
                Route.of(SUSPEND, "POST", ONE + "/suspend", this),
                Route.of(RESUME, "POST", ONE + "/resume", this),
                Route.of(CANCEL, "POST", ONE + "/cancel", this),
                Route.of(TERMINATE, "POST", ONE + "/terminate", this),
                Route.of(PURGE, "POST", ONE + "/purge", this),
                Route.of(RETRY, "POST", ONE + "/retry", this),
                Route.of(RERUN, "POST", ONE + "/rerun", this));
    }

    @Override
    public Mono<InvokeResponse> answer(ApiCall call) {
        return WorkflowAdminCalls.answer(backend, call);
    }
}
