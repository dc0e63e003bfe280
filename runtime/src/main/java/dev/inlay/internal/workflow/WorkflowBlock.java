package dev.inlay.internal.workflow;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.telemetry.ComponentObservation;
import java.util.List;
import java.util.Set;

/** The building block for workflows. The engine is created at its first use, so other applications do not load it. */
public final class WorkflowBlock implements BuildingBlock<WorkflowBlock.Manifests> {

    /** The name of the feature in Dapr. */
    static final String SIGNING = "WorkflowHistorySigning";

    /**
     * What the manifests say about workflows.
     *
     * @param requiresSigning whether the Configuration enables the signing of histories
     */
    public record Manifests(WorkflowSettings settings, boolean requiresSigning, List<Resource> accessPolicies) {}

    /** Times the method of an activity, and makes the span of the activity the current one. */
    public static final ComponentObservation ACTIVITY_METHOD = new ComponentObservation(
            "workflow",
            "inlay.workflow.activity",
            new ComponentObservation.Metric("workflow_activity_method", "activity"),
            "One attempt of the method of an @Activities bean, with a span if its workflow is sampled; the component is the class, the operation the activity.");

    @Override
    public List<ComponentObservation> observations() {
        return List.of(ACTIVITY_METHOD);
    }

    @Override
    public Set<ResourceKind> resourceKinds() {
        return Set.of(ResourceKind.WORKFLOW_ACCESS_POLICY);
    }

    @Override
    public Manifests read(BlockManifests manifests) {
        return new Manifests(
                WorkflowSettings.read(
                        manifests.configuration().fields(manifests.faults()).child("workflow")),
                manifests.configuration().enables(SIGNING, false, manifests.faults()),
                manifests.resources(ResourceKind.WORKFLOW_ACCESS_POLICY));
    }

    @Override
    public BlockInstance<Manifests> create(BlockContext context, Manifests manifests) {
        LazyWorkflows workflows = new LazyWorkflows(context, manifests.settings());
        workflows.reload(manifests);
        return workflows;
    }
}
