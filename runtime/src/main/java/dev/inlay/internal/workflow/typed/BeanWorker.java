package dev.inlay.internal.workflow.typed;

import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.workflow.ActivityInvocation;
import dev.inlay.internal.workflow.EmbeddedWorker;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.internal.workflow.typed.activity.ActivityRunner;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.executor.Executions;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import reactor.core.publisher.Mono;

/** The worker for the workflow classes and activity beans of an application. */
record BeanWorker(
        Catalog catalog, Executions executions, ActivityRunner activities, CrashCounter crashes, LazyWorkflows block)
        implements EmbeddedWorker {

    @Override
    public boolean hasWorkflow(String name) {
        return catalog.hosts(name);
    }

    @Override
    public boolean hasActivity(String name) {
        return activities.has(name);
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        return executions.run(workflowTask);
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        return activities.run(activity);
    }

    @Override
    public void open() {
        new MissingClasses(catalog, block.engine().search()).warn().subscribe();
    }

    @Override
    public void evict(String instanceId) {
        executions.evict(instanceId);
    }

    @Override
    public void close() {
        executions.close();
        activities.close();
    }
}
