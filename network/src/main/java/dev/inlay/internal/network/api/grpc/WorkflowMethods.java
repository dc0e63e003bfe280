package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.UnknownFieldSet;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.WorkflowCalls;
import dev.inlay.internal.endpoint.WorkflowTargets;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.MetadataWorkflows;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.GetWorkflowRequest;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.GetWorkflowResponse;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.RaiseEventWorkflowRequest;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.StartWorkflowRequest;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.StartWorkflowResponse;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** The methods of the service {@code Dapr} for workflows. Workflow SDKs use {@link TaskHubService} instead. */
final class WorkflowMethods implements GrpcBlock {

    private static final ApiGroup ALPHA = new ApiGroup("workflows", "v1.0-alpha1");
    private static final ApiGroup BETA = new ApiGroup("workflows", "v1.0-beta1");

    /** A field of the metadata that the generated classes of Dapr 1.17 lack. */
    private static final int ACCESS_POLICIES = 14;

    private final AppIdentity self;
    private final LazyWorkflows block;

    WorkflowMethods(ApiBackend backend) {
        this.self = backend.app();
        this.block = backend.client(LazyWorkflows.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        add(
                methods,
                handlers,
                DaprGrpc.getStartWorkflowAlpha1Method(),
                DaprGrpc.getStartWorkflowBeta1Method(),
                WorkflowMethods::start);
        add(
                methods,
                handlers,
                DaprGrpc.getGetWorkflowAlpha1Method(),
                DaprGrpc.getGetWorkflowBeta1Method(),
                WorkflowMethods::get);
        add(
                methods,
                handlers,
                DaprGrpc.getPurgeWorkflowAlpha1Method(),
                DaprGrpc.getPurgeWorkflowBeta1Method(),
                (calls, request) -> done(calls.purge(request.getInstanceId())));
        add(
                methods,
                handlers,
                DaprGrpc.getTerminateWorkflowAlpha1Method(),
                DaprGrpc.getTerminateWorkflowBeta1Method(),
                (calls, request) -> done(calls.terminate(request.getInstanceId())));
        add(
                methods,
                handlers,
                DaprGrpc.getPauseWorkflowAlpha1Method(),
                DaprGrpc.getPauseWorkflowBeta1Method(),
                (calls, request) -> done(calls.pause(request.getInstanceId())));
        add(
                methods,
                handlers,
                DaprGrpc.getResumeWorkflowAlpha1Method(),
                DaprGrpc.getResumeWorkflowBeta1Method(),
                (calls, request) -> done(calls.resume(request.getInstanceId())));
        add(
                methods,
                handlers,
                DaprGrpc.getRaiseEventWorkflowAlpha1Method(),
                DaprGrpc.getRaiseEventWorkflowBeta1Method(),
                WorkflowMethods::raise);
    }

    private <Q extends Message, A> void add(
            DaprServiceBuilder methods,
            UnaryHandlers handlers,
            MethodDescriptor<Q, A> alpha,
            MethodDescriptor<Q, A> beta,
            BiFunction<WorkflowCalls, Q, Mono<A>> call) {
        ServerCallHandler<Q, A> handler = handlers.of(
                request -> call.apply(new WorkflowCalls(block, WorkflowTargets.appIdOf(self, request)), request));
        methods.add(ALPHA, alpha, handler).add(BETA, beta, handler);
    }

    private static Mono<StartWorkflowResponse> start(WorkflowCalls calls, StartWorkflowRequest request) {
        return calls.start(
                        request.getWorkflowName(), request.getInstanceId(), request.getInput(), request.getOptionsMap())
                .map(id -> StartWorkflowResponse.newBuilder().setInstanceId(id).build());
    }

    /** An unknown instance is no error in Dapr: the response has only the id. */
    private static Mono<GetWorkflowResponse> get(WorkflowCalls calls, GetWorkflowRequest request) {
        return calls.get(request.getInstanceId())
                .defaultIfEmpty(GetWorkflowResponse.newBuilder()
                        .setInstanceId(request.getInstanceId())
                        .build());
    }

    private static Mono<Empty> raise(WorkflowCalls calls, RaiseEventWorkflowRequest request) {
        return done(calls.raise(request.getInstanceId(), request.getEventName(), request.getEventData()));
    }

    private static Mono<Empty> done(Mono<Void> change) {
        return change.thenReturn(Empty.getDefaultInstance());
    }

    @Override
    public void addMetadata(GetMetadataResponse.Builder response) {
        response.setWorkflows(MetadataWorkflows.newBuilder().setConnectedWorkers(block.workers()));
        for (String name : block.accessPolicies()) {
            // The message of a policy has only its name, in field 1.
            UnknownFieldSet.Field policy = UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(StringValue.of(name).toByteString())
                    .build();
            response.mergeUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(ACCESS_POLICIES, policy)
                    .build());
        }
    }
}
