package dev.inlay.workflow.internal;

import dev.inlay.block.BlockContext;
import dev.inlay.block.BlockInstance;
import dev.inlay.block.BlockManifests;
import dev.inlay.block.BuildingBlock;

/** The building block for workflows. The engine is created at its first use, so other applications do not load it. */
public final class WorkflowBlock implements BuildingBlock<WorkflowSettings> {

    @Override
    public WorkflowSettings read(BlockManifests manifests) {
        return WorkflowSettings.read(
                manifests.configuration().fields(manifests.faults()).child("workflow"));
    }

    @Override
    public BlockInstance<WorkflowSettings> create(BlockContext context, WorkflowSettings settings) {
        return new LazyWorkflows(context, settings);
    }
}
