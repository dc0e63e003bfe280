package dev.inlay.workflow.internal.typed;

import dev.inlay.internal.call.CrashCounter;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.workflow.internal.Activity;
import dev.inlay.workflow.internal.EmbeddedWorker;
import dev.inlay.workflow.internal.LazyWorkflows;
import dev.inlay.workflow.internal.core.WorkflowTask;
import dev.inlay.workflow.internal.typed.activity.ActivityRunner;
import dev.inlay.workflow.internal.typed.declaration.Catalog;
import dev.inlay.workflow.internal.typed.executor.Executions;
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
    public Mono<ActivityResponse> run(Activity activity) {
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
