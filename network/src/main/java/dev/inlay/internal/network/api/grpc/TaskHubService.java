package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.WorkflowTargets;
import dev.inlay.internal.network.peer.OversizedRequests;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkflowOperations;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.protocol.internal.workflow.CompleteTaskResponse;
import dev.inlay.protocol.internal.workflow.CreateInstanceResponse;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.GetInstanceHistoryResponse;
import dev.inlay.protocol.internal.workflow.GetInstanceRequest;
import dev.inlay.protocol.internal.workflow.GetInstanceResponse;
import dev.inlay.protocol.internal.workflow.ListInstanceIDsRequest;
import dev.inlay.protocol.internal.workflow.ListInstanceIDsResponse;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.PurgeInstancesRequest;
import dev.inlay.protocol.internal.workflow.PurgeInstancesResponse;
import dev.inlay.protocol.internal.workflow.RaiseEventRequest;
import dev.inlay.protocol.internal.workflow.RaiseEventResponse;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventResponse;
import dev.inlay.protocol.internal.workflow.ResumeRequest;
import dev.inlay.protocol.internal.workflow.ResumeResponse;
import dev.inlay.protocol.internal.workflow.SuspendRequest;
import dev.inlay.protocol.internal.workflow.SuspendResponse;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.TerminateRequest;
import dev.inlay.protocol.internal.workflow.TerminateResponse;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkerCapability;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.protocol.internal.workflow.WorkflowState;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The service by which Dapr's SDKs are clients and workers of workflows. It works on bytes, as the proxy does that shares its names. */
final class TaskHubService {

    private final AppIdentity self;
    private final LazyWorkflows block;
    private final UnaryHandlers handlers;
    private final int maxSize;
    private final Map<String, ServerCallHandler<byte[], byte[]>> methods = new HashMap<>();

    /** @param maxSize of a request, in bytes */
    TaskHubService(ApiBackend backend, int maxSize) {
        OversizedRequests.enable();
        this.maxSize = maxSize;
        this.self = backend.app();
        this.block = backend.client(LazyWorkflows.class);
        this.handlers = new UnaryHandlers(new GrpcErrors(backend.app(), backend.telemetry()));
        add(TaskHubSidecarServiceGrpc.getHelloMethod(), Mono::just);
        addClientMethods();
        addWorkerMethods();
    }

    /** Null if the service has no such method. */
    @Nullable ServerCallHandler<byte[], byte[]> handler(String fullMethodName) {
        return methods.get(fullMethodName);
    }

    private Workflows workflows() {
        return block.engine().client();
    }

    /** Those of the application that the request names. */
    private WorkflowOperations workflowsOf(Message request) {
        String appId = WorkflowTargets.appIdOf(self, request);
        return workflows().of(appId);
    }

    private void addClientMethods() {
        add(
                TaskHubSidecarServiceGrpc.getStartInstanceMethod(),
                request -> workflowsOf(request)
                        .start(request)
                        .delayUntil(
                                id -> request.hasScheduledStartTimestamp() ? Mono.empty() : awaitOwnStart(request, id))
                        .map(id -> CreateInstanceResponse.newBuilder()
                                .setInstanceId(id)
                                .build()));
        add(
                TaskHubSidecarServiceGrpc.getGetInstanceMethod(),
                request -> describe(request, workflowsOf(request).status(request.getInstanceId())));
        add(
                TaskHubSidecarServiceGrpc.getWaitForInstanceStartMethod(),
                request -> describe(
                        request, workflowsOf(request).await(request.getInstanceId(), TaskHubService::hasStarted)));
        add(
                TaskHubSidecarServiceGrpc.getWaitForInstanceCompletionMethod(),
                request -> describe(request, workflowsOf(request).await(request.getInstanceId(), Workflows::hasEnded)));
        add(TaskHubSidecarServiceGrpc.getRaiseEventMethod(), this::raise);
        add(TaskHubSidecarServiceGrpc.getTerminateInstanceMethod(), this::terminate);
        add(TaskHubSidecarServiceGrpc.getSuspendInstanceMethod(), this::suspend);
        add(TaskHubSidecarServiceGrpc.getResumeInstanceMethod(), this::resume);
        add(TaskHubSidecarServiceGrpc.getPurgeInstancesMethod(), this::purge);
        add(TaskHubSidecarServiceGrpc.getListInstanceIDsMethod(), this::listIds);
        add(
                TaskHubSidecarServiceGrpc.getRerunWorkflowFromEventMethod(),
                request -> workflowsOf(request)
                        .rerun(request)
                        .delayUntil(id -> awaitOwnStart(request, id))
                        .map(id -> RerunWorkflowFromEventResponse.newBuilder()
                                .setNewInstanceID(id)
                                .build()));
        add(
                TaskHubSidecarServiceGrpc.getGetInstanceHistoryMethod(),
                request -> workflows()
                        .history(request.getInstanceId())
                        .switchIfEmpty(Mono.error(Refusal.NOT_FOUND::exception))
                        .map(events -> GetInstanceHistoryResponse.newBuilder()
                                .addAllEvents(events)
                                .build()));
    }

    private void addWorkerMethods() {
        CompleteTaskResponse done = CompleteTaskResponse.getDefaultInstance();
        for (MethodDescriptor<WorkflowResponse, CompleteTaskResponse> method : List.of(
                TaskHubSidecarServiceGrpc.getCompleteWorkflowTaskMethod(),
                TaskHubSidecarServiceGrpc.getCompleteOrchestratorTaskMethod())) {
            add(
                    method,
                    response -> Mono.fromRunnable(() -> block.engine().workers().reply(response))
                            .thenReturn(done));
            watchSize(method, (beginning, size) -> block.engine().workers().refused(beginning.instanceId(), maxSize));
        }
        add(
                TaskHubSidecarServiceGrpc.getCompleteActivityTaskMethod(),
                response -> Mono.fromRunnable(() -> block.engine().workers().reply(response))
                        .thenReturn(done));
        watchSize(
                TaskHubSidecarServiceGrpc.getCompleteActivityTaskMethod(),
                (beginning, size) ->
                        block.engine().workers().refused(beginning.instanceId(), beginning.taskId(), size, maxSize));
        methods.put(
                TaskHubSidecarServiceGrpc.getGetWorkItemsMethod().getFullMethodName(),
                ServerCalls.asyncServerStreamingCall(
                        (request, worker) -> ResponseStream.send(workItems(request), worker, handlers.errors())));
    }

    /** At a shutdown the stream ends with OK, unlike in daprd: the SDK for JavaScript reconnects only then. */
    private Flux<byte[]> workItems(byte[] request) {
        return Flux.defer(() -> block.engine()
                        .workers()
                        .connect(TaskHubSidecarServiceGrpc.getGetWorkItemsMethod()
                                .parseRequest(new ByteArrayInputStream(request))
                                .getCapabilitiesList()
                                .toArray(WorkerCapability[]::new)))
                .map(WorkItem::toByteArray)
                .onErrorMap(WorkflowException.class, TaskHubService::statusOf)
                .onErrorMap(
                        InlayException.class,
                        error -> Status.UNAVAILABLE
                                .withDescription(
                                        "unable to establish work item stream at this time: " + error.getMessage())
                                .asRuntimeException());
    }

    private <Q extends Message, A extends Message> void add(MethodDescriptor<Q, A> method, Function<Q, Mono<A>> call) {
        methods.put(
                method.getFullMethodName(),
                handlers.of((byte[] request) -> Mono.defer(
                                () -> call.apply(method.parseRequest(new ByteArrayInputStream(request))))
                        .map(Message::toByteArray)
                        .onErrorMap(error -> Refusal.of(error) != null, TaskHubService::statusOf)));
    }

    /** Otherwise the workflow would wait for ever for a reply that gRPC has refused. */
    private void watchSize(MethodDescriptor<?, ?> method, BiConsumer<ReplyBeginning, Long> onRefusal) {
        ServerCallHandler<byte[], byte[]> handler = Objects.requireNonNull(methods.get(method.getFullMethodName()));
        methods.put(method.getFullMethodName(), (call, headers) -> {
            OversizedRequests.watch(maxSize, (bytes, size) -> {
                ReplyBeginning beginning = ReplyBeginning.read(bytes);
                if (beginning != null) {
                    onRefusal.accept(beginning, size);
                }
            });
            return handler.startCall(call, headers);
        });
    }

    private static Throwable statusOf(Throwable error) {
        Refusal refusal = Objects.requireNonNull(Refusal.of(error));
        Status status = switch (refusal) {
            case NOT_FOUND -> Status.NOT_FOUND;
            case EXISTS -> Status.ALREADY_EXISTS;
            case NOT_COMPLETED, ENDED, STALLED -> Status.FAILED_PRECONDITION;
            case INBOX_FULL -> Status.RESOURCE_EXHAUSTED;
            case INVALID -> Status.INVALID_ARGUMENT;
            case DENIED -> Status.PERMISSION_DENIED;
            case RETRY -> Status.UNAVAILABLE;
        };
        return status.withDescription(Refusal.messageOf(error)).asRuntimeException();
    }

    /**
     * For a workflow that the call has created. With a short retention it can be gone before a poll sees it. The policy of another
     * application may allow only the start, and would log a denial for each wait.
     */
    private Mono<Void> awaitOwnStart(Message request, String instanceId) {
        return WorkflowTargets.appIdOf(self, request).isEmpty()
                ? workflows()
                        .awaitUnlessPurged(instanceId, TaskHubService::hasStarted)
                        .then()
                : Mono.empty();
    }

    private static boolean hasStarted(WorkflowMetadata status) {
        return status.getRuntimeStatus() != OrchestrationStatus.ORCHESTRATION_STATUS_PENDING;
    }

    private Mono<RaiseEventResponse> raise(RaiseEventRequest request) {
        EventRaisedEvent.Builder event = EventRaisedEvent.newBuilder().setName(request.getName());
        if (request.hasInput()) {
            event.setInput(request.getInput());
        }
        return workflowsOf(request)
                .raise(request.getInstanceId(), event.build())
                .thenReturn(RaiseEventResponse.getDefaultInstance());
    }

    private Mono<TerminateResponse> terminate(TerminateRequest request) {
        ExecutionTerminatedEvent.Builder event =
                ExecutionTerminatedEvent.newBuilder().setRecurse(request.getRecursive());
        if (request.hasOutput()) {
            event.setInput(request.getOutput());
        }
        WorkflowOperations target = workflowsOf(request);
        return target.terminate(request.getInstanceId(), event.build())
                .then(target.awaitUnlessPurged(request.getInstanceId(), Workflows::hasEnded))
                .thenReturn(TerminateResponse.getDefaultInstance());
    }

    private Mono<SuspendResponse> suspend(SuspendRequest request) {
        ExecutionSuspendedEvent.Builder event = ExecutionSuspendedEvent.newBuilder();
        if (!request.getReason().getValue().isEmpty()) {
            event.setInput(request.getReason());
        }
        WorkflowOperations target = workflowsOf(request);
        return target.suspend(request.getInstanceId(), event.build())
                .then(awaitStatus(target, request.getInstanceId(), OrchestrationStatus.ORCHESTRATION_STATUS_SUSPENDED))
                .thenReturn(SuspendResponse.getDefaultInstance());
    }

    private Mono<ResumeResponse> resume(ResumeRequest request) {
        ExecutionResumedEvent.Builder event = ExecutionResumedEvent.newBuilder();
        if (!request.getReason().getValue().isEmpty()) {
            event.setInput(request.getReason());
        }
        WorkflowOperations target = workflowsOf(request);
        return target.resume(request.getInstanceId(), event.build())
                .then(awaitStatus(target, request.getInstanceId(), OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING))
                .thenReturn(ResumeResponse.getDefaultInstance());
    }

    private static Mono<Void> awaitStatus(WorkflowOperations target, String instanceId, OrchestrationStatus wanted) {
        return target.awaitUnlessPurged(
                        instanceId, status -> status.getRuntimeStatus() == wanted || Workflows.hasEnded(status))
                .then();
    }

    private Mono<PurgeInstancesResponse> purge(PurgeInstancesRequest request) {
        if (request.hasPurgeInstanceFilter()) {
            return Mono.error(Status.UNIMPLEMENTED
                    .withDescription("a purge by a filter is not supported, as in Dapr (cure: purge each instance id)")
                    .asRuntimeException());
        }
        return workflowsOf(request)
                .purge(request.getInstanceId(), request.getRecursive(), request.getForce())
                .map(count -> PurgeInstancesResponse.newBuilder()
                        .setDeletedInstanceCount(count)
                        .build());
    }

    private Mono<ListInstanceIDsResponse> listIds(ListInstanceIDsRequest request) {
        return block.engine()
                .search()
                .ids(request.getPageSize(), request.getContinuationToken())
                .map(page -> {
                    ListInstanceIDsResponse.Builder response =
                            ListInstanceIDsResponse.newBuilder().addAllInstanceIds(page.items());
                    if (page.nextToken() != null) {
                        response.setContinuationToken(page.nextToken());
                    }
                    return response.build();
                });
    }

    private static Mono<GetInstanceResponse> describe(GetInstanceRequest request, Mono<WorkflowMetadata> status) {
        return status.map(found -> GetInstanceResponse.newBuilder()
                        .setExists(true)
                        .setWorkflowState(state(found, request.getGetInputsAndOutputs()))
                        .build())
                .defaultIfEmpty(GetInstanceResponse.getDefaultInstance());
    }

    private static WorkflowState.Builder state(WorkflowMetadata status, boolean withPayloads) {
        WorkflowState.Builder state = WorkflowState.newBuilder()
                .setInstanceId(status.getInstanceId())
                .setName(status.getName())
                .setWorkflowStatus(status.getRuntimeStatus())
                .setCreatedTimestamp(status.getCreatedAt())
                .setLastUpdatedTimestamp(status.getLastUpdatedAt());
        copy(status.hasVersion(), status::getVersion, state::setVersion);
        copy(status.hasStartedAt(), status::getStartedAt, state::setStartedAt);
        copy(status.hasCompletedAt(), status::getCompletedAt, state::setCompletedTimestamp);
        copy(
                !status.getParentInstanceId().isEmpty(),
                () -> StringValue.of(status.getParentInstanceId()),
                state::setParentInstanceId);
        copy(status.hasParentAppId(), status::getParentAppId, state::setParentAppId);
        copy(withPayloads && status.hasInput(), status::getInput, state::setInput);
        copy(withPayloads && status.hasOutput(), status::getOutput, state::setOutput);
        copy(withPayloads && status.hasCustomStatus(), status::getCustomStatus, state::setCustomStatus);
        copy(withPayloads && status.hasFailureDetails(), status::getFailureDetails, state::setFailureDetails);
        return state;
    }

    private static <T> void copy(boolean isPresent, Supplier<T> from, Consumer<T> to) {
        if (isPresent) {
            to.accept(from.get());
        }
    }
}
