package dev.inlay.api.grpc;

import dev.inlay.api.internal.MissingFeature;
import dev.inlay.error.InlayException;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.MetadataWorkflows;
import java.util.function.Supplier;

/** The methods for workflows, which are not supported yet. */
final class WorkflowMethods implements GrpcBlock {

    private final MissingFeature missing = new MissingFeature("workflows");

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        NotConfigured notConfigured = new NotConfigured(methods, handlers);
        Supplier<InlayException> error = missing::unimplemented;
        ApiGroup alpha = new ApiGroup("workflows", "v1.0-alpha1");
        notConfigured.add(alpha, DaprGrpc.getStartWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getGetWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getPurgeWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getTerminateWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getPauseWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getResumeWorkflowAlpha1Method(), error);
        notConfigured.add(alpha, DaprGrpc.getRaiseEventWorkflowAlpha1Method(), error);
        ApiGroup beta = new ApiGroup("workflows", "v1.0-beta1");
        notConfigured.add(beta, DaprGrpc.getStartWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getGetWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getPurgeWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getTerminateWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getPauseWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getResumeWorkflowBeta1Method(), error);
        notConfigured.add(beta, DaprGrpc.getRaiseEventWorkflowBeta1Method(), error);
    }

    @Override
    public void addMetadata(GetMetadataResponse.Builder response) {
        response.setWorkflows(MetadataWorkflows.getDefaultInstance());
    }
}
