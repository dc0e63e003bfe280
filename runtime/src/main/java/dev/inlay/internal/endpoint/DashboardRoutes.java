package dev.inlay.internal.endpoint;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * The part of the API that the dashboard uses: what shows an application, and what repairs its workflows, jobs and dead letters. Nothing here
 * invokes its methods, changes its state or reads a secret. Thread-safe.
 */
public final class DashboardRoutes {

    private static final Set<String> NAMES = Set.of(
            "Healthz",
            "GetMetadata",
            "ListComponents",
            "ListStateKeys",
            "GetState",
            "GetActorState",
            "ListActorReminders",
            "ListStuckActorTurns",
            "ListSubscriptions",
            "ListDeadLetters",
            "ReplayDeadLetters",
            "DiscardDeadLetters",
            "ListJobs",
            "GetJob",
            "DeleteJob",
            "SummarizeJobs",
            "ListConcurrencyKeys",
            "SearchJobs",
            "SearchTasks",
            "CountTasks",
            "ListPausedJobs",
            "ListRunningJobs",
            "ListJobRuns",
            "ListFailedJobRuns",
            "PauseJob",
            "ResumeJob",
            "RunJob",
            "CancelJobRun",
            "ListWorkflowQueues",
            "ListFailedTriggers",
            "RetryFailedTriggers",
            "RetryFailedTrigger",
            "DiscardFailedTriggers",
            "DiscardFailedTrigger",
            "SearchWorkflows",
            "RaiseEventWorkflow",
            WorkflowAdminEndpoints.GET,
            WorkflowAdminEndpoints.HISTORY,
            WorkflowAdminEndpoints.CANCEL,
            WorkflowAdminEndpoints.TERMINATE,
            WorkflowAdminEndpoints.RETRY,
            WorkflowAdminEndpoints.RERUN);

    /** What the commands for workflows and jobs need besides. */
    private static final Set<String> COMMAND_NAMES = Set.of(
            "ListJobMethods",
            "GetJobStatus",
            "CancelJob",
            WorkflowAdminEndpoints.START,
            WorkflowAdminEndpoints.SUSPEND,
            WorkflowAdminEndpoints.RESUME,
            WorkflowAdminEndpoints.PURGE);

    private final Router router;

    /** @param withCommands whether it also answers all requests of {@code inlay workflow} and {@code inlay jobs} */
    public DashboardRoutes(ApiBackend backend, boolean withCommands, TimeSource time) {
        List<HttpBlock> blocks = blocks(backend);
        RuntimeEndpoints runtime = new RuntimeEndpoints(backend, blocks);
        List<Route> routes = Stream.of(
                        runtime.publicRoutes(),
                        runtime.protectedRoutes(),
                        blocks.stream()
                                .flatMap(block -> block.routes().stream())
                                .toList())
                .flatMap(List::stream)
                .filter(route -> NAMES.contains(route.name()) || (withCommands && COMMAND_NAMES.contains(route.name())))
                // A viewer of this application must not act on another one with this application's identity.
                .map(route -> OwnWorkflowsEndpoint.guard(backend.app(), route))
                .toList();
        this.router = new Router(
                routes,
                request -> refuse(request, withCommands ? "the dashboard" : "Actuator"),
                new ErrorResponses(backend.app(), backend.telemetry()),
                CallLogging.OFF,
                time);
    }

    private static Mono<InvokeResponse> refuse(InvokeRequest request, String entry) {
        request.body().release();
        return Mono.just(Responses.text(
                403, "this is not possible through " + entry + " (cure: use the API, with inlay.api.enabled)"));
    }

    /** The blocks that have one of these routes, or a part in the metadata that the dashboard shows. */
    public static List<HttpBlock> blocks(ApiBackend backend) {
        return List.of(
                new StateEndpoints(backend),
                new PublishEndpoints(backend),
                new TopicEndpoints(backend),
                new ActorEndpoints(backend),
                new JobEndpoints(backend),
                new JobControlEndpoints(backend),
                new FailedTriggerEndpoints(backend),
                new WorkflowEndpoints(backend),
                new WorkflowSearchEndpoints(backend),
                new WorkflowQueueEndpoints(backend),
                new WorkflowAdminEndpoints(backend));
    }

    /** Answers without a server. The method of a request is its encoded path. */
    public Mono<InvokeResponse> answer(InvokeRequest request) {
        if (!RequestPath.isWellFormed(request.method())) {
            request.body().release();
            return Mono.just(Responses.text(400, "400 Bad Request"));
        }
        return router.answer(new InvokeRequest(
                request.appId(),
                request.verb(),
                RequestPath.normalize(request.method()),
                request.query(),
                request.headers(),
                request.body()));
    }
}
